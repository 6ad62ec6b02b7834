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
/// Maven would load both anew for each of its 60 compilations, which costs more than the checks.
public final class Lint {

    private static final String CHECKS =
            "-Xplugin:ErrorProne -Xep:NullAway:ERROR"
                    + " -XepOpt:NullAway:AnnotatedPackages=concord,example"
                    + " -XepOpt:NullAway:JSpecifyMode=true";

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
        IO.println("lint: %d of %d modules have findings.".formatted(findings.size(), folders.length));
        System.exit(findings.isEmpty() ? 0 : 1);
    }

    /// Returns the errors and warnings for a module, or nothing if it is clean.
    static String findings(Path module) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
                Stream<Path> tree = Files.walk(module.resolve("src"))) {
            List<Path> sources =
                    tree.filter(it -> it.toString().endsWith(".java"))
                            .filter(it -> !it.endsWith("module-info.java"))
                            .toList();
            String libraries = Files.readString(module.resolve("target/classpath"));
            List<String> options =
                    List.of(
                            "--class-path=" + module.resolve("target/classes") + pathSeparator + libraries,
                            "--processor-path=" + System.getProperty("java.class.path"),
                            "-proc:none",
                            "-Werror",
                            "-XDcompilePolicy=simple",
                            "--should-stop=ifError=FLOW",
                            "--should-stop=ifNoError=FLOW",
                            CHECKS);
            StringWriter printed = new StringWriter();
            var units = files.getJavaFileObjectsFromPaths(sources);
            boolean clean = compiler.getTask(printed, files, null, options, null, units).call();
            return clean ? "" : module + ":\n" + printed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
