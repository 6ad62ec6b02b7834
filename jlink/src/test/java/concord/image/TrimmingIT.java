package concord.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ServerProcess;
import java.io.IOException;
import java.io.ObjectStreamClass;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The trimmed libraries of the image do all that the original jars would.
class TrimmingIT {

    private static final Path JARS = Image.ROOT.resolve("jlink/target/modules").toAbsolutePath();

    @TempDir Path directory;

    @Test
    @Tag("long")
    @Tag("packaging")
    void allClassesVerifyAndExceptionsKeepTheirSerialVersion() throws IOException {
        Path names = Files.write(directory.resolve("names"), new TreeSet<>(linked().keySet()));
        String trimmed = probe(true, List.of(names.toString()));
        assertTrue(trimmed.contains("NotLeaderException"), trimmed);

        // Some classes need an optional library, and do not link from the jars either.
        Files.write(names, trimmed.lines().map(line -> line.split(":", -1)[0]).toList());
        assertEquals(probe(false, List.of(names.toString())), trimmed);
    }

    @Test
    @Tag("long")
    @Tag("packaging")
    void noClassRefersToSomethingThatWasRemoved() throws IOException {
        Map<String, ClassModel> original = original();
        Map<String, ClassModel> linked = linked();
        assertTrue(linked.size() < original.size());
        Set<String> missing = new TreeSet<>();
        for (ClassModel type : linked.values()) {
            for (PoolEntry constant : type.constantPool()) {
                if (resolves(constant, original) && !resolves(constant, linked)) {
                    missing.add(type.thisClass().asInternalName() + " needs " + constant);
                }
            }
        }
        assertEquals(Set.of(), missing);
    }

    private static boolean resolves(PoolEntry constant, Map<String, ClassModel> classes) {
        return switch (constant) {
            case ClassEntry type -> classes.containsKey(type.asInternalName());
            case MemberRefEntry member ->
                    Stream.ofNullable(classes.get(member.owner().asInternalName()))
                            .flatMap(owner -> owner.methods().stream())
                            .anyMatch(it ->
                                    it.methodName().equals(member.name())
                                            && it.methodType().equals(member.type()));
            default -> false;
        };
    }

    private static Map<String, ClassModel> original() throws IOException {
        Map<String, ClassModel> classes = new HashMap<>();
        Set<String> linked = LegalFiles.linkedModules(Image.PATH);
        for (ModuleReference module : ModuleFinder.of(JARS).findAll()) {
            if (linked.contains(module.descriptor().name())) {
                try (ModuleReader reader = module.open()) {
                    for (String name : reader.list().filter(TrimmingIT::isClass).toList()) {
                        add(reader.open(name).orElseThrow().readAllBytes(), classes);
                    }
                }
            }
        }
        return classes;
    }

    private static Map<String, ClassModel> linked() throws IOException {
        Map<String, ClassModel> classes = new HashMap<>();
        Map<String, String> home = Map.of("java.home", Image.PATH.toString());
        try (FileSystem image = FileSystems.newFileSystem(URI.create("jrt:/"), home);
                Stream<Path> files = Files.walk(image.getPath("/modules"))) {
            for (Path file : files.filter(it -> isClass(it.toString())).toList()) {
                if (!file.toString().matches("/modules/(java|jdk)\\..*")) {
                    add(Files.readAllBytes(file), classes);
                }
            }
        }
        return classes;
    }

    private static boolean isClass(String file) {
        return file.endsWith(".class") && !file.endsWith("module-info.class");
    }

    private static void add(byte[] file, Map<String, ClassModel> classes) {
        ClassModel type = ClassFiles.parse(file);
        classes.put(type.thisClass().asInternalName(), type);
    }

    /// Runs [Probe] on the image, or on the JDK with the original jars.
    private String probe(boolean onImage, List<String> arguments) throws IOException {
        String modules = String.join(",", LegalFiles.linkedModules(Image.PATH));
        List<String> line = new ArrayList<>();
        if (!onImage) {
            line.addAll(List.of("--module-path", JARS.toString(), "--limit-modules", modules));
        }
        line.addAll(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--add-modules=" + modules,
                        "--class-path="
                                + Image.ROOT.resolve("jlink/target/test-classes").toAbsolutePath(),
                        Probe.class.getName()));
        line.addAll(arguments);
        Path home = onImage ? Image.PATH : Path.of(System.getProperty("java.home"));
        ServerProcess.End end =
                ServerProcess.run(home.resolve("bin/java"), directory, Map.of(), line).end();
        assertEquals(0, end.code(), end.err());
        return end.out();
    }

    /// Prints the result of loading the classes listed in a file.
    static final class Probe {

        private Probe() {}

        static void main(String[] arguments) throws IOException {
            Files.readAllLines(Path.of(arguments[0])).forEach(Probe::link);
        }

        private static void link(String name) {
            try {
                ClassLoader loader = ClassLoader.getSystemClassLoader();
                Class<?> type = Class.forName(name.replace('/', '.'), false, loader);
                var _ = type.getDeclaredMethods(); // makes the JVM verify it
                if (Throwable.class.isAssignableFrom(type)) {
                    System.out.println(ObjectStreamClass.lookup(type));
                }
            } catch (ClassNotFoundException | LinkageError e) {
                System.out.println(name + ": " + e.getClass());
            }
        }
    }
}
