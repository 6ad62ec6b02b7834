package concord.image;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the libraries in the image. Maven's dependency graph is not enough for that: it lacks the
/// jars that our poms unpack and the libraries that are shaded into other jars, and it has jars
/// that jlink leaves out.
final class Inventory {

    private static final String SHADED = "jlink/src/main/legal/shaded.txt";
    private static final Pattern DEPENDENCY = Pattern.compile("([\\w.-]+:[\\w.-]+):jar(:[\\w.-]+)");

    private final Map<String, Pom> poms = new HashMap<>();
    private final Map<String, Library> shaded = new HashMap<>();

    /// @param root the root of the project
    Inventory(Path root) throws IOException {
        for (String parent : List.of("modules", "modules/third-party")) {
            try (Stream<Path> folders = Files.list(root.resolve(parent))) {
                folders.map(folder -> folder.resolve("pom.xml"))
                        .filter(Files::exists)
                        .map(file -> new Pom(file, root.resolve("pom.xml")))
                        .forEach(pom -> poms.put(pom.name(), pom));
            }
        }
        for (String paragraph : Files.readString(root.resolve(SHADED)).split("\n\n", -1)) {
            if (!paragraph.startsWith("#")) {
                List<Library> lines = paragraph.lines().map(Library::parse).toList();
                Library jar = lines.getFirst();
                shaded.put(jar.name(), jar.containing(lines.subList(1, lines.size())));
            }
        }
    }

    /// The library behind each linked module, by module name.
    ///
    /// @param dependencies the output of `dependency:list`
    /// @param jars the folder that the image was linked from
    /// @param linked the names of the modules in the image
    SortedMap<String, Library> of(String dependencies, Path jars, Set<String> linked) {
        SortedMap<String, Library> libraries = new TreeMap<>();
        for (MatchResult line : DEPENDENCY.matcher(dependencies).results().toList()) {
            Library library = Library.parse(line.group(1) + line.group(2));
            ModuleFinder.of(jars.resolve(library.artifact() + ".jar")).findAll().stream()
                    .map(module -> module.descriptor().name())
                    .filter(linked::contains)
                    .forEach(module -> libraries.put(module, withContents(library)));
        }
        return libraries;
    }

    /// The libraries that Concord has repackaged into a jar; none if the jar is not Concord's.
    ///
    /// @param name the jar's `group:artifact`
    List<Library> repackagedIn(String name) {
        List<Library> contents = new ArrayList<>();
        Pom pom = poms.get(name);
        if (pom != null) {
            pom.unpacked().forEach(jar -> contents.add(withContents(jar)));
            pom.relocated().forEach(other -> contents.addAll(repackagedIn(other.name())));
        }
        return contents;
    }

    private Library withContents(Library library) {
        if (poms.containsKey(library.name())) {
            return library.containing(repackagedIn(library.name()));
        }
        Library known = shaded.getOrDefault(library.name(), library);
        if (!known.version().equals(library.version())) {
            throw new IllegalStateException(
                    "%s describes %s, but the image has version %s. Update its entry."
                            .formatted(SHADED, known.purl(), library.version()));
        }
        return known;
    }
}
