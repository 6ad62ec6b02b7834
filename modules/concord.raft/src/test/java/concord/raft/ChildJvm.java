package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Runs a program in a JVM that has none of the options of this one.
public final class ChildJvm {

    private ChildJvm() {}

    /// The jars and folders that the tests run with, the tests' own first.
    public static List<String> classes() {
        return Stream.of("jdk.module.path", "java.class.path")
                .flatMap(name -> Stream.of(System.getProperty(name, "").split(File.pathSeparator)))
                .filter(entry -> !entry.isEmpty())
                .distinct()
                .sorted(Comparator.comparing(entry -> !entry.endsWith("test-classes")))
                .toList();
    }

    public static String path(List<String> entries) {
        return String.join(File.pathSeparator, entries);
    }

    /// Returns all that the program printed, on both streams, and requires that it succeeds.
    public static String run(List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx512m", "-ea"));
        command.addAll(arguments);
        Path output = Files.createTempFile("child", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        // The JVM would announce them.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        Process child = builder.start();
        try {
            int code = child.waitFor();
            String printed = Files.readString(output);
            assertEquals(0, code, printed);
            return printed;
        } finally {
            child.destroyForcibly();
            Files.delete(output);
        }
    }
}
