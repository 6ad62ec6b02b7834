package concord.system.structure;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Pins the members of every import circle, because a circle can only be understood as a whole. A
/// new or a larger one fails the test. References within a package need no import and are not seen.
class ImportCirclesTest {

    private static final Path MODULES =
            Path.of(System.getProperty("project.root", "..")).resolve("modules");
    private static final Pattern IMPORT =
            Pattern.compile("^import (?:static )?([\\w.]+);", Pattern.MULTILINE);

    /// The exported packages of core, and the hidden ones that their methods are made of.
    private static final Set<String> API =
            names(
                    "core core.audit core.auth core.recipe core.spi",
                    "core.facade core.hold core.query core.request core.value");

    /// The layers of core from the bottom up, as `ARCHITECTURE.md` shows them.
    private static final List<Set<String>> CORE_LAYERS =
            List.of(
                    names("core.log"),
                    names("core.file core.index core.thread"),
                    API,
                    names("core.engine core.server"),
                    names("core.command core.snapshot"),
                    names("core.machine"),
                    names("core.watch"),
                    names("core.store"),
                    names("core.backup core.engine.memory core.guard core.observe"),
                    names("core.member core.offline"));

    @Test
    void betweenFiles() throws IOException {
        assertEquals(
                Set.of(
                        // Released methods hand a Concord to observers and servers, and take
                        // observers to open one.
                        names(
                                "core.Concord core.facade.MemberFactory core.facade.OpenMember",
                                "core.spi.Observer"),
                        // A store hands out recipes and deletes in parts, and both work on a store.
                        names(
                                "core.Store core.recipe.Election core.recipe.LiveConfig",
                                "core.recipe.Lock core.recipe.Partitions core.recipe.Registration",
                                "core.hold.Background core.hold.BackgroundMirror core.hold.Holder",
                                "core.facade.DeletionInParts core.facade.LeasesFacade"),
                        // A public type and its hidden forms.
                        names("core.ConcordException core.value.FailureDetail"),
                        names("core.Key core.value.StoredKey"),
                        names("core.Value core.value.StoredValue"),
                        names("core.Predicate core.query.PredicateJson"),
                        names("core.Query core.query.QueryJson")),
                circles(imports()));
    }

    @Test
    void betweenPackages() throws IOException {
        assertEquals(Set.of(API), circles(packageImports()));
    }

    @Test
    void corePackagesImportOnlyFromLowerLayers() throws IOException {
        Map<String, Set<String>> imports = packageImports();
        imports.keySet().removeIf(name -> !name.startsWith("concord.core"));
        Set<String> lower = new TreeSet<>();
        for (Set<String> layer : CORE_LAYERS) {
            for (String name : layer) {
                Set<String> others = new TreeSet<>(imports.getOrDefault(name, Set.of()));
                others.removeAll(lower);
                if (API.contains(name)) {
                    others.removeAll(API);
                }
                assertEquals(Set.of(), others, name + " imports from its own or a higher layer");
            }
            lower.addAll(layer);
        }
        assertEquals(imports.keySet(), lower, "each package has a layer");
    }

    /// Finds the new circles that those through the root package would hide.
    @Test
    void betweenPackagesBelowTheRoot() throws IOException {
        Map<String, Set<String>> imports = packageImports();
        imports.keySet().removeAll(names("core"));
        assertEquals(Set.of(), circles(imports));
    }

    private static Set<String> names(String... lines) {
        return Stream.of(String.join(" ", lines).split(" ", -1))
                .map(name -> "concord." + name)
                .collect(toCollection(TreeSet::new));
    }

    /// The strongly connected components: each is a largest set of names that all reach each other.
    private static Set<Set<String>> circles(Map<String, Set<String>> imports) {
        Map<String, Set<String>> reached = new TreeMap<>();
        imports.keySet().forEach(name -> reached.put(name, reachable(name, imports)));
        Set<Set<String>> circles = new HashSet<>();
        reached.forEach((name, others) -> {
            Set<String> circle = new TreeSet<>(others);
            circle.removeIf(other -> !reached.getOrDefault(other, Set.of()).contains(name));
            if (!circle.isEmpty()) {
                circles.add(circle);
            }
        });
        return circles;
    }

    private static Set<String> reachable(String start, Map<String, Set<String>> imports) {
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            for (String next : imports.getOrDefault(open.pop(), Set.of())) {
                if (reached.add(next)) {
                    open.push(next);
                }
            }
        }
        return reached;
    }

    private static Map<String, Set<String>> packageImports() throws IOException {
        Map<String, Set<String>> packages = new TreeMap<>();
        imports()
                .forEach((file, imported) -> {
                    Set<String> others =
                            packages.computeIfAbsent(packageOf(file), _ -> new TreeSet<>());
                    imported.forEach(other -> others.add(packageOf(other)));
                    others.remove(packageOf(file));
                });
        return packages;
    }

    private static String packageOf(String className) {
        return className.substring(0, Math.max(0, className.lastIndexOf('.')));
    }

    /// The files of Concord that each of them imports, by their names as classes.
    private static Map<String, Set<String>> imports() throws IOException {
        Map<String, String> sources = new TreeMap<>();
        try (Stream<Path> files = Files.walk(MODULES)) {
            files.filter(it -> it.toString().endsWith(".java"))
                    .filter(it -> it.toString().contains("src/main/java"))
                    .forEach(it -> sources.put(className(it), read(it)));
        }
        assertTrue(sources.size() > 100, () -> "few files under " + MODULES.toAbsolutePath());
        Map<String, Set<String>> imports = new TreeMap<>();
        sources.forEach((name, source) -> {
            Set<String> imported = new TreeSet<>();
            Matcher matcher = IMPORT.matcher(source);
            while (matcher.find()) {
                String file = matcher.group(1);
                while (!sources.containsKey(file) && file.contains(".")) {
                    file = file.substring(0, file.lastIndexOf('.')); // a nested class or a member
                }
                if (sources.containsKey(file) && !file.equals(name)) {
                    imported.add(file);
                }
            }
            imports.put(name, imported);
        });
        return imports;
    }

    private static String className(Path file) {
        String path = file.toString().replace(file.getFileSystem().getSeparator(), ".");
        String root = "src.main.java.";
        return path.substring(path.indexOf(root) + root.length(), path.length() - ".java".length());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
