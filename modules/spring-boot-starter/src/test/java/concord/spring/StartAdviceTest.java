package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import jakarta.validation.constraints.Max;
import java.time.DayOfWeek;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.validation.annotation.Validated;

/// An earlier version of an application is deployed again, after a secret has been replaced.
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class StartAdviceTest {

    @RegisterExtension final Applications applications = new Applications();

    private final Concord server = applications.server();
    private final String client = Applications.client(server) + " spring.config.import=concord:";

    @Validated
    @ConfigurationProperties("shop")
    record Shop(@DefaultValue("MONDAY") DayOfWeek day, @Max(10) int batchSize, String apiKey) {}

    @EnableConfigurationProperties(Shop.class)
    static class Earlier {}

    static class Unreachable {
        Unreachable(@Value("${shop.api-key}") String unused) {
            throw new IllegalStateException("the service is down");
        }
    }

    private void startOnceAndRotate() {
        server.store().put("config/shop/shop.api-key", "old");
        applications.start(client).close();
        server.store().put("config/shop/shop.api-key", "new");
        server.store().put("config/shop/other", 1);
    }

    @ParameterizedTest
    @CsvSource({"shop.day, HOLIDAY, HOLIDAY", "shop.batch-size, 50, 50", "shop.batch-size, 50, 60"})
    void onlyTheKeyAtFaultIsNamed(String name, String first, String second, CapturedOutput log) {
        server.store().put("config/shop/" + name, first);
        startOnceAndRotate();
        server.store().put("config/shop/" + name, second);

        applications.failure(client, Earlier.class);
        if (!first.equals(second)) { // the value of the last good start does not fit either
            applications.failure(client + " " + BadDayTest.wayOut(log), Earlier.class);
        }

        assertFalse(log.getAll().contains("config/shop/other"));
        assertFalse(log.getAll().contains("api-key"));
        var rescued = applications.start(client + " " + BadDayTest.wayOut(log), Earlier.class);
        assertEquals(new Shop(DayOfWeek.MONDAY, 0, "new"), rescued.getBean(Shop.class));
    }

    @Test
    void noArgumentIsOfferedThatBringsBackASecret(CapturedOutput log) {
        startOnceAndRotate();

        applications.failure(client, Unreachable.class);

        assertTrue(log.getAll().contains("shop.api-key, which may bring back a replaced secret"));
        assertFalse(log.getAll().contains("start with --"));
    }
}
