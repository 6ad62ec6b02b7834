package concord.raft;

import static concord.raft.message.Capabilities.OLDEST_PEER_FORMAT;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Consistency;
import concord.core.Role;
import concord.core.spi.Event;
import concord.testkit.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member whose state differs from the majority's stops for good, and the others report it.
@Tag("long")
class DivergedMemberTest {

    @TempDir Path directory;

    @ParameterizedTest(name = "{0} differs, and n1 leads")
    @ValueSource(strings = {"n1", "n2"})
    void itStaysStoppedAndAllMembersTell(String odd) {
        try (Engines engines =
                new Engines(
                        directory,
                        3,
                        Map.of("n1", Calm.SETTINGS, "n2", Calm.SETTINGS, "n3", Calm.SETTINGS))) {
            engines.open(
                    Map.of(
                            "n1",
                            OLDEST_PEER_FORMAT,
                            "n2",
                            OLDEST_PEER_FORMAT,
                            "n3",
                            OLDEST_PEER_FORMAT));
            engines.of("n1").cluster().transfer("n1");
            engines.add("n3", OLDEST_PEER_FORMAT, 0);
            engines.of(odd).barrier(Consistency.STRONG).join();
            engines.machine(odd).forgetSessions();

            assertEquals(Set.of(odd), engines.of("n1").cluster().compareStates().odd());
            Await.until("the stop", () -> engines.of(odd).status().role() == Role.STOPPED);
            engines.close(odd);

            assertAll(
                    () ->
                            assertEquals(
                                    List.of(Set.of(odd), Set.of(odd), Set.of(odd)), told(engines)),
                    () -> {
                        String why =
                                assertThrows(
                                                CompletionException.class,
                                                () -> engines.open(Map.of(odd, OLDEST_PEER_FORMAT)))
                                        .toString();
                        assertTrue(why.contains("differed") && why.contains("Move data.dir"), why);
                    });
        }
    }

    private static List<Set<String>> told(Engines engines) {
        return engines.divergences.stream().map(Event.Diverged::odd).toList();
    }
}
