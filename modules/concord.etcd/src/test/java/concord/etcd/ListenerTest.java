package concord.etcd;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListenerTest {

    @Test
    void tlsThatNoUrlUsesIsRefused() {
        Settings settings =
                Settings.parse(
                        Map.of("etcd.urls", "http://127.0.0.1:0", "etcd.tls.self-signed", "true"));
        var refused =
                assertThrows(
                        ConcordException.InvalidRequest.class, () -> Listener.forClients(settings));
        assertTrue(refused.toString().contains("no https URL"), refused::toString);
    }
}
