package concord.etcd;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import org.junit.jupiter.api.Test;

class AnnouncerTest {

    /// Every call and the readiness pages wait for the announcer.
    @Test
    void thePortIsNotReadyOnceItsThreadHasDiedAndSaysSo() {
        try (Concord concord = Concord.inMemory();
                Announcer announcer = new Announcer(new Node(concord))) {
            announcer.repeat(() -> {
                throw new StackOverflowError();
            });

            var refusal = assertThrows(ConcordException.Unavailable.class, announcer::await);
            assertTrue(refusal.toString().contains("concord-announce has died"));
        }
    }
}
