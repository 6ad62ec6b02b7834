package concord.lint;

import static java.io.File.pathSeparator;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Runs Error Prone and NullAway on the sources and tests of compiled modules.
///
/// Apart from the compilation, they are loaded only once, and can run beside the tests.
public final class Lint {

    private static final List<String> OPTIONS =
            List.of(
                    "-Xplugin:ErrorProne -Xep:NullAway:ERROR"
                            + " -XepOpt:NullAway:AnnotatedPackages=concord,example"
                            + " -XepOpt:NullAway:JSpecifyMode=true",
                    "--processor-path=" + System.getProperty("java.class.path"),
                    "-proc:none",
                    "-Werror",
                    "-Xlint:-module", // a qualified export names modules that are built later
                    "-XDcompilePolicy=simple",
                    "--should-stop=ifError=FLOW",
                    "--should-stop=ifNoError=FLOW");

    private Lint() {}

    /// Checks the modules in the given folders, and exits with 1 if any has a finding.
    public static void main(String[] folders) {
        List<String> findings =
                Stream.of(folders)
                        .parallel()
                        .map(folder -> findings(Path.of(folder)))
                        .filter(it -> !it.isEmpty())
                        .toList();
        findings.forEach(System.err::print);
        IO.println(
                "lint: %d of %d modules have findings.".formatted(findings.size(), folders.length));
        System.exit(findings.isEmpty() ? 0 : 1);
    }

    /// Returns the errors and warnings for a module, or nothing if it is clean.
    static String findings(Path module) {
        try {
            String classes = module.resolve("target/classes").toString();
            String libraries = Files.readString(module.resolve("target/classpath"));
            var unnamed = List.of("--class-path", classes + pathSeparator + libraries);
            // Nothing is written to that folder: it supplies the module's generated classes.
            var named = List.of("--module-path", libraries, "-d", classes);
            boolean isNamed = Files.exists(module.resolve("src/main/java/module-info.java"));
            return check(module.resolve("src/main/java"), isNamed ? named : unnamed)
                    + check(module.resolve("src/test/java"), unnamed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String check(Path folder, List<String> paths) throws IOException {
        if (!Files.isDirectory(folder)) {
            return "";
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
                Stream<Path> tree = Files.walk(folder)) {
            List<Path> sources = tree.filter(it -> it.toString().endsWith(".java")).toList();
            List<String> options = Stream.concat(OPTIONS.stream(), paths.stream()).toList();
            StringWriter printed = new StringWriter();
            var units = files.getJavaFileObjectsFromPaths(sources);
            boolean isClean = compiler.getTask(printed, files, null, options, null, units).call();
            return isClean ? "" : printed.toString();
        }
    }
}
