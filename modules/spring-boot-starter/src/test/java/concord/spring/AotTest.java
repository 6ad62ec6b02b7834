package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplicationAotProcessor;

/// Prepares an application ahead of time, as Spring Boot's build plug-ins and its manual do.
@Tag("long")
@Tag("packaging")
class AotTest {

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    /// Runs a tool of the JDK, and returns its output.
    private String run(int status, String tool, List<String> arguments)
            throws IOException, InterruptedException {
        String path =
                String.join(
                        File.pathSeparator,
                        "classes",
                        "resources",
                        System.getProperty("java.class.path"));
        var command =
                new ArrayList<>(
                        List.of(Path.of(System.getProperty("java.home"), "bin", tool).toString()));
        command.addAll(arguments);
        Path log = directory.resolve("log");
        var builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().put("CLASSPATH", path);
        builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), tool + " has not ended");
        } finally {
            process.destroyForcibly();
        }
        String output = Files.readString(log);
        assertEquals(status, process.exitValue(), output);
        return output;
    }

    /// With the last settings, a member would wait for two others.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "spring.config.import=concord: concord.backup.restore-if-empty=true"
                        + " concord.backup.dir=backups concord.cluster.autopilot=true"
                        + " concord.cluster.bootstrap-expect=3 concord.cluster.open-timeout=1s"
                        + " concord.cluster.members=a@127.0.0.1:1"
            })
    void aTrainingRunLeavesNothingBehind(String properties) throws Exception {
        Path file = directory.resolve("application.properties");
        Files.writeString(file, properties.replace(' ', '\n'));
        String said =
                run(
                        0,
                        "java",
                        List.of(
                                "-Dspring.context.exit=onRefresh",
                                AotShop.class.getName(),
                                "--spring.main.web-application-type=none"));
        assertFalse(said.contains("Ready:"), said);
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(file, directory.resolve("log")), files.sorted().toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.config.import=concord:", ""})
    void theBuildOpensNoStoreAndTheStartDoes(String property) throws Exception {
        Files.write(
                directory.resolve("application.properties"),
                List.of(
                        property,
                        "spring.main.web-application-type=none",
                        "concord.single-instance=true",
                        "spring.cloud.refresh.enabled=false"));
        String shop = AotShop.class.getName();
        run(
                0,
                "java",
                List.of(
                        SpringApplicationAotProcessor.class.getName(),
                        shop,
                        "sources",
                        "resources",
                        "classes",
                        "example",
                        "shop"));
        assertFalse(Files.exists(directory.resolve("data")));

        try (Stream<Path> files = Files.walk(directory.resolve("sources"))) {
            Stream<String> sources =
                    files.filter(Files::isRegularFile)
                            .map(it -> directory.relativize(it).toString());
            run(
                    0,
                    "javac",
                    Stream.concat(Stream.of("-proc:none", "-d", "classes"), sources).toList());
        }
        String aot = "-Dspring.aot.enabled=true";
        assertTrue(run(0, "java", List.of(aot, shop)).contains("Ready: true"));
        assertTrue(Files.exists(directory.resolve("data")));
        if (property.isEmpty()) {
            String said =
                    run(
                            1,
                            "java",
                            List.of(
                                    aot,
                                    shop,
                                    "--concord.client.endpoints="
                                            + applications.server().serve().getFirst()));
            assertTrue(said.contains("AOT processing has chosen an embedded member"), said);
        } else {
            assertTrue(run(0, "java", List.of(aot, shop)).contains("At the start: red"));
        }
    }
}
