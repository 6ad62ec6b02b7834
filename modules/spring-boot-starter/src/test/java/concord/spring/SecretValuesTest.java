package concord.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import concord.core.Concord;
import concord.core.Store;
import concord.core.recipe.ConfigValues;
import concord.core.recipe.LiveConfig;
import concord.spring.config.ConfigFollower;
import concord.testkit.Await;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/// No log line of a server, a client or the starter shows a stored value, not even at DEBUG.
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class SecretValuesTest {

    private static final String SECRET = "hunter2";

    @RegisterExtension final Applications applications = new Applications();

    static class Beans {
        @Value("${number:1}")
        int number;

        @Value("${text:}")
        String text = "";
    }

    @AfterEach
    void quiet() {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.INFO);
    }

    @Test
    void failuresAndDebugLinesQuoteNoValue(CapturedOutput log) {
        Concord server = applications.server();
        var context =
                applications.start(
                        Applications.client(server)
                                + " spring.config.import=concord: logging.level.root=DEBUG",
                        Beans.class);
        Store store = context.getBean(Store.class);
        var election = store.election("e", Duration.ofSeconds(30));
        try (var numbers = store.map("a/", Integer.class).watched();
                var texts = store.map("a/", String.class).watched();
                var config = LiveConfig.follow(store, ConfigValues::properties, List.of("a/"))) {
            texts.onChange(
                    (_, text) -> text.ifPresent(it -> numbers.get("" + Integer.parseInt(it))));
            config.subscribe(
                    all -> all.values().forEach(it -> numbers.get("" + Integer.parseInt(it))));
            store.put("a/b", SECRET);
            store.put("config/shop/number", SECRET);
            store.put("config/shop/text", "${" + SECRET + "}");
            try (var _ =
                    election.nominate(
                            "me",
                            _ -> store.get("a/b").orElseThrow().value().as(int.class),
                            () -> {})) {
                for (String line :
                        List.of(
                                "keeps its previous value",
                                "stays registered",
                                "stays subscribed",
                                "The work of the leader of 'e' has failed")) {
                    Await.until(line, () -> log.getAll().contains(line));
                }
            }
            var follower = context.getBean(ConfigFollower.class);
            Await.until("the refusals", () -> follower.refused().size() == 2);
        }
        context.close();

        String hex = HexFormat.of().formatHex(SECRET.getBytes(UTF_8));
        assertEquals(
                List.of(),
                log.getAll()
                        .lines()
                        .filter(it -> it.contains(SECRET) || it.contains(hex))
                        .toList());
    }
}
