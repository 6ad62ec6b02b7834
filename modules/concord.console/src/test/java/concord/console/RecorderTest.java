package concord.console;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Value;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.Surroundings;
import concord.core.value.Latencies;
import concord.testkit.Await;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RecorderTest {

    private final Recorder recorder = new Recorder(new Host(Settings.defaults()));

    private JsonNode vitals(String field) throws IOException {
        var text = new StringWriter();
        recorder.write(text, "application/json");
        return Value.json(text.toString()).json().path("data").path(field);
    }

    @Test
    @Timeout(60)
    @Tag("long")
    void countsEachOperationOnceAndIgnoresStatusPolls() throws Exception {
        try (Concord concord =
                Concord.inMemory(Settings.defaults(), List.of(recorder), Surroundings.REAL)) {
            concord.store().put("a", Value.of(1));
            concord.store().put("b", Value.of(2));
            var _ = concord.cluster().members();
            int settled = vitals("samples").size() + 1;
            while (!vitals("samples").has(settled)) {
                Thread.sleep(50);
            }
            JsonNode samples = vitals("samples");
            assertEquals(2, samples.path(settled).path("keys").asInt());
            assertEquals(
                    2, samples.findValues("operations").stream().mapToInt(JsonNode::asInt).sum());
        }
    }

    @Test
    @Timeout(60)
    void aFailedMeasurementMakesTheMemberNotReady() throws Exception {
        Observer failing =
                new Observer() {
                    @Override
                    public void on(Event event) {}

                    @Override
                    public Optional<String> problem() {
                        if (Thread.currentThread().getName().equals("concord-console")) {
                            throw new StackOverflowError();
                        }
                        return Optional.empty();
                    }
                };
        try (Concord concord =
                Concord.inMemory(
                        Settings.defaults(), List.of(failing, recorder), Surroundings.REAL)) {
            Await.until("a measurement fails", () -> !concord.status().ready());
            assertTrue(concord.status().problem().orElseThrow().contains("StackOverflowError"));
        }
    }

    @Test
    void keepsTheNewestEvents() throws Exception {
        for (int term = 1; term <= 60; term++) {
            recorder.on(new Event.LeaderChanged("n1", "n2", term));
        }
        assertEquals(50, vitals("events").size());
        assertEquals(11, vitals("events").path(0).path("term").asInt());
        assertTrue(vitals("samples").isEmpty());
    }

    @Test
    void percentilesAreWithinFivePercent() {
        var latencies = new Latencies();
        for (long millis = 0; millis < 999; millis++) {
            latencies.record(millis * 1_000_000);
        }
        latencies.record(Long.MAX_VALUE);
        Latencies summary = latencies.drain();
        assertEquals(1000, summary.count());
        assertEquals(499_000, requireNonNull(Recorder.micros(summary, 0.5)).doubleValue(), 25_000);
        assertEquals(989_000, requireNonNull(Recorder.micros(summary, 0.99)).doubleValue(), 49_500);
        assertNull(Recorder.micros(latencies.drain(), 0.5));
    }
}
