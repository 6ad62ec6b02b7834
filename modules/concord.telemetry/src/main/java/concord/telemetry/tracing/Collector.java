package concord.telemetry.tracing;

import concord.core.Setting;
import concord.core.Settings;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/// The exporter configuration. Settings left at their defaults fall back to the standard
/// OpenTelemetry environment variables.
///
/// @param url the URL that spans are posted to
/// @param headers additional headers, such as the API key of a hosted service
/// @param serviceName the service name of the member
record Collector(String url, Map<String, String> headers, String serviceName) {

    private static final String PREFIX = "OTEL_EXPORTER_OTLP_";
    private static final String PATH = "v1/traces";

    /// @param variables the environment variables
    static Collector of(Settings settings, Map<String, String> variables) {
        return new Collector(
                url(settings, variables),
                headers(given(variables, PREFIX + "TRACES_HEADERS", PREFIX + "HEADERS")),
                chosen(
                        settings,
                        TracingProvider.SERVICE_NAME,
                        given(variables, "OTEL_SERVICE_NAME")));
    }

    private static String url(Settings settings, Map<String, String> variables) {
        String whole = given(variables, PREFIX + "TRACES_ENDPOINT");
        String base = given(variables, PREFIX + "ENDPOINT");
        if (whole.isEmpty() && !base.isEmpty()) {
            whole = (base.endsWith("/") ? base : base + "/") + PATH;
        }
        String url = chosen(settings, TracingProvider.ENDPOINT, whole);
        String path = URI.create(url).getPath();
        return path.isEmpty() || path.equals("/") ? (path.isEmpty() ? url + "/" : url) + PATH : url;
    }

    private static String chosen(Settings settings, Setting<String> setting, String variable) {
        String value = settings.get(setting);
        return variable.isEmpty() || !value.equals(setting.defaultValue()) ? value : variable;
    }

    /// Returns the first non-empty variable.
    private static String given(Map<String, String> variables, String... names) {
        for (String name : names) {
            String value = variables.getOrDefault(name, "").strip();
            if (!value.isEmpty()) {
                return value;
            }
        }
        return "";
    }

    /// Parses a list such as `api-key=abc,tenant=a%20b`. Malformed pairs are skipped, as the
    /// specification requires.
    private static Map<String, String> headers(String text) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String pair : text.split(",", -1)) {
            int sign = pair.indexOf('=');
            if (sign > 0) {
                headers.put(pair.substring(0, sign).strip(), decoded(pair.substring(sign + 1)));
            }
        }
        return headers;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.strip().replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text.strip(); // contains a literal '%'
        }
    }
}
