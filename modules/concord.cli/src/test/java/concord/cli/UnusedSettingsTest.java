package concord.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.Settings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every member reports its unused settings. Core's own tests lack the modules that define them.
class UnusedSettingsTest {

    private static final String SECRET = "7c41e0b95ad2486f93b1";

    private final Map<String, String> texts = new HashMap<>();
    private Function<Settings, Concord> member = Concord::inMemory;

    private List<String> warningsAfter(String name, String text) {
        texts.put(name, text);
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger("concord");
        log.setFilter(line -> lines.add(line.getMessage()));
        try {
            member.apply(Settings.parse(texts)).close();
        } finally {
            log.setFilter(null);
        }
        return lines.stream().filter(it -> it.contains("no effect")).toList();
    }

    @Test
    void aChangedSettingIsNamedOnceUntilItsFeatureIsOn(@TempDir Path directory) {
        member = Concord::open;
        texts.put("data.dir", directory.toString());
        assertEquals(List.of(), warningsAfter("audit.reads", "false"));
        assertEquals(
                List.of("audit.reads has no effect while audit.enabled is false"),
                warningsAfter("audit.reads", "true"));
        assertEquals(List.of(), warningsAfter("audit.enabled", "true"));
    }

    @Test
    void anUnusedSecretIsNamedWithoutItsValue() {
        assertEquals(
                List.of("cluster.secret has no effect while this member is standalone"),
                warningsAfter("cluster.secret", SECRET));
        assertEquals(List.of(), warningsAfter("cluster.discovery", "dns"));
        assertEquals(
                List.of("cluster.secret has no effect while raft.tls.cert is set"),
                warningsAfter("raft.tls.cert", "member.pem"));
        assertEquals(List.of(), warningsAfter("cluster.discovery", "multicast"));
    }

    @Test
    void aPreviousSecretNeedsACurrentOne() {
        texts.put("cluster.discovery", "dns");
        assertEquals(
                List.of("cluster.previous-secret has no effect while cluster.secret is not set"),
                warningsAfter("cluster.previous-secret", SECRET));
        assertEquals(List.of(), warningsAfter("cluster.secret-file", "secret"));
    }

    @Test
    void theAutopilotUsesItsSettings() {
        assertEquals(
                List.of("cluster.zone has no effect while cluster.autopilot is false"),
                warningsAfter("cluster.zone", "a"));
        assertEquals(List.of(), warningsAfter("cluster.autopilot", "true"));
    }
}
