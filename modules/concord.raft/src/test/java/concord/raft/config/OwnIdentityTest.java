package concord.raft.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ClusterSettings;
import concord.core.Settings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The name and address that a member with the autopilot chooses.
class OwnIdentityTest {

    private static Settings complete(@Nullable String stored, String... more) {
        Map<String, String> texts = new HashMap<>(Map.of("cluster.members", "a@127.0.0.1:7001"));
        for (int i = 0; i < more.length; i += 2) {
            texts.put(more[i], more[i + 1]);
        }
        return OwnIdentity.complete(Settings.parse(texts), Optional.ofNullable(stored));
    }

    private static String id(@Nullable String stored, String... more) {
        return complete(stored, more).get(Settings.NODE_ID);
    }

    @Test
    void eachEmptyDirectoryGetsAnotherId() {
        assertTrue(id(null, "node.id", "web").matches("web\\.[0-9a-f]{8}"));
        assertNotEquals(id(null), id(null));
        assertEquals(63, id(null, "node.id", "x".repeat(63)).length());
    }

    @Test
    void aUsedDirectoryKeepsItsId() {
        assertEquals("other-host.0a1b2c3d", id("other-host.0a1b2c3d"));
        assertEquals("web.0a1b2c3d", id("web.0a1b2c3d", "node.id", "web"));
        assertEquals("n1", id("n1", "node.id", "n1"));
        assertEquals("shop", id("web.0a1b2c3d", "node.id", "shop"));
    }

    @Test
    void anyHostNameBecomesAValidName() {
        assertEquals("Zo--s-Mac.local", OwnIdentity.nameOf("Zoë's Mac.local"));
        assertEquals("member", OwnIdentity.nameOf("主机"));
    }

    @Test
    void aListedMemberAdvertisesItsEntryAndLocalOnesStayOnLoopback() {
        Settings listed = complete(null, "node.id", "a");

        assertEquals("127.0.0.1:7001", listed.get(ClusterSettings.ADVERTISE));
        assertEquals("127.0.0.1", listed.get(ClusterSettings.HOST));
    }
}
