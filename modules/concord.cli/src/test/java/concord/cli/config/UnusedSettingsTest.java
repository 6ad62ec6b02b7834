package concord.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Setting;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class UnusedSettingsTest {

    private enum Discovery {
        STATIC,
        DNS,
        MULTICAST,
        CUSTOM
    }

    private static final List<Setting<?>> KNOWN =
            List.of(
                    Setting.flag("audit.enabled", false, ""),
                    Setting.flag("audit.reads", false, ""),
                    Setting.flag("cluster.autopilot", false, ""),
                    Setting.number("cluster.voters", 3, 1, 7, ""),
                    Setting.choice("cluster.discovery", Discovery.STATIC, ""),
                    Setting.text("cluster.secret", "", Pattern.compile(".*"), "", ""));

    private final Configuration configuration = new Configuration(KNOWN);

    private List<String> warningsAfter(String name, String text) {
        configuration.give("the test", name, text);
        return UnusedSettings.warnings(KNOWN, configuration.settings());
    }

    @Test
    void aChangedSettingIsNamedUntilItsFeatureIsOn() {
        assertEquals(List.of(), warningsAfter("audit.reads", "false"));
        assertEquals(
                List.of("audit.reads has no effect while audit.enabled is false"),
                warningsAfter("audit.reads", "true"));
        assertEquals(List.of(), warningsAfter("audit.enabled", "true"));
    }

    @Test
    void aSettingOfAnotherDiscoveryIsNamedWithoutItsValue() {
        assertEquals(List.of(), warningsAfter("cluster.discovery", "dns"));
        assertEquals(
                List.of("cluster.secret has no effect while cluster.discovery is dns"),
                warningsAfter("cluster.secret", "hidden"));
        assertEquals(List.of(), warningsAfter("cluster.discovery", "multicast"));
    }

    @Test
    void theAutopilotUsesItsSettingsAndTheSecret() {
        assertEquals(
                List.of("cluster.voters has no effect while cluster.autopilot is false"),
                warningsAfter("cluster.voters", "5"));
        assertEquals(List.of(), warningsAfter("cluster.autopilot", "true"));
        assertEquals(List.of(), warningsAfter("cluster.secret", "hidden"));
    }
}
