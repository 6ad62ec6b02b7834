package concord.checks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The Java examples of a Markdown page, combined into one program. A trailing comment states the
/// expected output of a line, as in `out.println(1 + 1); // 2`.
///
/// @param code the statements, in page order
/// @param expected the expected output lines
public record JavaExample(String code, List<String> expected) {

    private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern PRINTS =
            Pattern.compile("out\\.println\\(.*\\); // (.*)$", Pattern.MULTILINE);

    /// Keeps a copy.
    public JavaExample {
        expected = List.copyOf(expected);
    }

    /// Extracts the examples of a page.
    ///
    /// @throws AssertionError if no line states its expected output
    public static JavaExample of(Path page) throws IOException {
        String code =
                BLOCK.matcher(Files.readString(page))
                        .results()
                        .map(block -> block.group(1))
                        .collect(Collectors.joining("\n"));
        List<String> expected = PRINTS.matcher(code).results().map(line -> line.group(1)).toList();
        if (expected.isEmpty()) {
            throw new AssertionError(page + " has no line that states its expected output");
        }
        return new JavaExample(code, expected);
    }

    /// Runs a program on the current JDK.
    ///
    /// @param source the complete source, with a class named `Program`
    /// @param directory the directory to write the source to
    /// @param options the JVM options
    /// @param arguments the program arguments
    /// @return the output lines
    /// @throws AssertionError if it does not exit within a minute
    public static List<String> run(
            String source, Path directory, List<String> options, String... arguments)
            throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("Program.java"), source);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // The program ends before the second compiler has paid for itself.
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(options);
        command.add(file.toString());
        command.addAll(List.of(arguments));
        Process java = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> lines;
        try (var output = java.inputReader()) {
            lines = output.lines().toList();
        }
        if (!java.waitFor(1, TimeUnit.MINUTES)) {
            java.destroyForcibly();
            throw new AssertionError("the example did not terminate: " + lines);
        }
        return lines;
    }
}
