package concord.telemetry.tracing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The exporter follows the OTLP specification unless a setting overrides it.
class CollectorTest {

    private static final String DEFAULT = "http://127.0.0.1:4318/v1/traces";

    private static Collector with(Map<String, String> variables) {
        return Collector.of(Settings.defaults(), variables);
    }

    private static String url(String endpoint, Map<String, String> variables) {
        Settings settings = Settings.builder().set(TracingProvider.ENDPOINT, endpoint).build();
        return Collector.of(settings, variables).url();
    }

    @Test
    void withoutAnythingItIsOnThisMachine() {
        assertEquals(new Collector(DEFAULT, Map.of(), "concord"), with(Map.of()));
        assertEquals(DEFAULT, with(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "")).url());
    }

    @Test
    void theVariableIsABaseAndTheOneOfTracesIsWhole() {
        var base = Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "https://otel.example.com/api/");
        assertEquals("https://otel.example.com/api/v1/traces", with(base).url());
        var own =
                Map.of(
                        "OTEL_EXPORTER_OTLP_ENDPOINT",
                        "http://a:1",
                        "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT",
                        "http://b:2/spans");
        assertEquals("http://b:2/spans", with(own).url());
    }

    @Test
    void aSettingComesFirstAndMayLeaveOutThePath() {
        var variables = Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "http://a:1");
        assertEquals("http://c:3/v1/traces", url("http://c:3", variables));
        assertEquals("http://c:3/v1/traces", url("http://c:3/", variables));
        assertEquals("http://c:3/x", url("http://c:3/x", variables));
    }

    @Test
    void headersAndTheNameComeFromTheirVariables() {
        Collector collector =
                with(
                        Map.of(
                                "OTEL_EXPORTER_OTLP_HEADERS",
                                "api-key=a+b%3D, tenant = c%20d,broken",
                                "OTEL_SERVICE_NAME",
                                "orders"));
        assertEquals(Map.of("api-key", "a+b=", "tenant", "c d"), collector.headers());
        assertEquals("orders", collector.serviceName());
    }
}
