package concord.image;

import concord.core.Concord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Completes the folder `legal` of an image, where jlink has put the licences of the JDK: a list of
/// all libraries, their licence and notice files, and the bill of materials.
///
/// ```
/// java -m concord.image/concord.image.LegalFiles ROOT MAVEN_REPOSITORY DEPENDENCIES JARS IMAGE
/// ```
public final class LegalFiles {

    private static final Pattern LEGAL_TEXT = Pattern.compile(".*(LICENSE|NOTICE).*");
    private static final Pattern MODULES = Pattern.compile("(?s).*MODULES=\"([^\"]*)\".*");
    private static final String INTRODUCTION =
            """
            Software in this image

            Concord is licensed under Apache-2.0. That text is in ../LICENSE, and also applies to
            every library marked Apache-2.0 below. Other licence texts and notices are in the folder
            libraries, one file for each jar. An indented library is contained, whole or in
            part, in the one above it. sbom.cdx.json has the same list in CycloneDX.

            Concord modifies Apache Ratis and RE2/J. ../NOTICE lists the changes.

            java.*, jdk.*
            """;

    private final Licences licences;
    private final Path repository;
    private final Map<String, Path> written = new HashMap<>();

    private LegalFiles(Licences licences, Path repository) {
        this.licences = licences;
        this.repository = repository;
    }

    /// Writes the files.
    public static void main(String[] arguments) throws IOException {
        Path root = Path.of(arguments[0]);
        String dependencies = Files.readString(Path.of(arguments[2]));
        Path image = Path.of(arguments[4]);
        Map<String, Library> modules =
                new Inventory(root).of(dependencies, Path.of(arguments[3]), linkedModules(image));
        new LegalFiles(new Licences(root), Path.of(arguments[1]))
                .write(modules, image.resolve("legal"));
    }

    /// The names of the modules in an image.
    static Set<String> linkedModules(Path image) throws IOException {
        String release = Files.readString(image.resolve("release"));
        return Set.of(MODULES.matcher(release).replaceFirst("$1").split(" ", -1));
    }

    private void write(Map<String, Library> modules, Path legal) throws IOException {
        String vendor = System.getProperty("java.vendor");
        StringBuilder list = new StringBuilder(INTRODUCTION);
        list.append(
                "  OpenJDK %s (%s)  %s\n".formatted(Runtime.version(), vendor, Sbom.JDK_LICENCE));
        for (var module : modules.entrySet()) {
            list.append('\n').append(module.getKey()).append('\n');
            list.append(lines(module.getValue()));
            copyTexts(module.getValue(), Files.createDirectories(legal.resolve("libraries")));
        }
        Files.writeString(legal.resolve("README"), list);
        String sbom = new Sbom(licences).json(Concord.version(), modules.values());
        Files.writeString(legal.resolve("sbom.cdx.json"), sbom);
    }

    private String lines(Library library) {
        StringBuilder lines = new StringBuilder((library.name() + " " + library.version()).strip());
        lines.append("  ").append(licences.identifier(library)).append('\n');
        library.contents().forEach(inner -> lines.append(lines(inner)));
        return lines.toString().indent(2);
    }

    /// Texts come from the original jars: unpacked into one folder, they overwrite each other.
    private void copyTexts(Library library, Path folder) throws IOException {
        if (library.group().equals("dev.concord")) {
            for (Library unpacked : library.contents()) {
                copyTexts(unpacked, folder);
            }
            return;
        }
        StringBuilder texts = new StringBuilder();
        try (FileSystem jar = FileSystems.newFileSystem(jar(library));
                Stream<Path> files = Files.walk(jar.getPath("/"))) {
            for (Path file : files.filter(LegalFiles::isLegalText).sorted().toList()) {
                texts.append(section(file));
            }
        }
        Optional<Path> kept = licences.text(library);
        if (kept.isPresent()) {
            texts.append(section(kept.get()));
        }
        if (!texts.isEmpty()) {
            writeOnce(texts.toString(), folder.resolve(library.artifact() + ".txt"));
        }
    }

    private Path jar(Library library) {
        String file = library.artifact() + "-" + library.version() + ".jar";
        return repository.resolve(
                library.group().replace('.', '/'), library.artifact(), library.version(), file);
    }

    private static boolean isLegalText(Path file) {
        return LEGAL_TEXT.matcher(file.toString()).matches() && Files.isRegularFile(file);
    }

    /// ISO 8859-1 keeps the bytes of any encoding.
    private static String section(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return "==> %s <==\n\n%s\n".formatted(file.getFileName(), text);
    }

    /// Writes a link instead if the same text was written before, as jlink does for the JDK.
    private void writeOnce(String text, Path file) throws IOException {
        Path first = written.computeIfAbsent(text, _ -> file);
        if (first.equals(file)) {
            Files.writeString(file, text, StandardCharsets.ISO_8859_1);
        } else if (!Files.exists(file)) {
            Files.createSymbolicLink(file, first.getFileName());
        }
    }
}
