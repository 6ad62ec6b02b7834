package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.JavaExample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compiles the `java` blocks in the Javadoc of all modules. It is here because only the starter's
/// tests have every published library on their class path.
///
/// A block is a method or a sequence of statements. It may use `store` and `directory`.
@Tag("long")
class JavadocExamplesTest {

    private static final Pattern BLOCK =
            Pattern.compile("/// ```java\\R(.*?)/// ```", Pattern.DOTALL);

    @Test
    void everyExampleCompiles(@TempDir Path directory) throws Exception {
        List<String> classes = new ArrayList<>();
        for (Path source : sources()) {
            String type = source.getFileName().toString().replaceAll("\\W", "_");
            for (MatchResult block : BLOCK.matcher(Files.readString(source)).results().toList()) {
                String code = block.group(1).replaceAll("(?m)^ */// ?", "");
                String method =
                        code.startsWith("void ")
                                ? code
                                : "void run() throws Exception {\n" + code + "}";
                classes.add("class %s_%d {\n%s\n}".formatted(type, classes.size(), method));
            }
        }
        assertTrue(classes.size() > 30, () -> "only " + classes.size() + " examples were found");

        String classPath =
                System.getProperty(
                        "surefire.test.class.path", System.getProperty("java.class.path"));
        List<String> errors =
                JavaExample.run(program(classes), directory, List.of("-cp", classPath));

        assertEquals("", String.join("\n", errors));
    }

    private static String program(List<String> classes) {
        return """
        import com.fasterxml.jackson.core.type.TypeReference;
        import com.fasterxml.jackson.databind.ObjectMapper;
        import concord.client.*;
        import concord.core.*;
        import concord.core.recipe.*;
        import concord.core.recipe.Semaphore;
        import concord.openfeature.*;
        import concord.spring.*;
        import concord.testkit.*;
        import dev.openfeature.sdk.OpenFeatureAPI;
        import java.net.URI;
        import java.nio.file.Path;
        import java.time.*;
        import java.util.*;
        import java.util.concurrent.*;
        import org.junit.jupiter.api.AfterEach;
        import org.springframework.cache.annotation.Cacheable;
        import org.springframework.scheduling.annotation.Scheduled;
        import org.springframework.stereotype.*;

        public class Program {
            Store store;
            Path directory;

            public static void main(String[] arguments) {}
        %s
        }
        """
                .formatted(String.join("\n", classes));
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            for (Path root :
                    modules.map(it -> it.resolve("src/main/java"))
                            .filter(Files::isDirectory)
                            .toList()) {
                try (Stream<Path> files = Files.walk(root)) {
                    files.filter(it -> it.toString().endsWith(".java")).forEach(sources::add);
                }
            }
        }
        return sources;
    }
}
