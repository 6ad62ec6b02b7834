package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.engine.Engine;
import concord.raft.message.Capabilities;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members are upgraded to one that speaks a newer format, one after the other.
class FormatsTest {

    private static final int OLD = Capabilities.UNREPORTED.commandFormat();
    private static final int NEW = OLD + 1;

    @TempDir Path directory;

    @Test
    void theNewFormatIsWrittenUnderAnyLeaderOnceTheLastMemberReadsIt() {
        try (Engines members = new Engines(directory, 3, Map.of())) {
            members.open(Map.of("n1", OLD, "n2", OLD, "n3", OLD));
            for (String id : members.ids()) {
                members.close(id);
                members.open(Map.of(id, NEW));
                for (String leader : List.of("n1", "n3")) {
                    members.of("n2").cluster().transfer(leader);
                    members.ids().forEach(writer -> members.add(writer, OLD, 0));
                }
                if (!id.equals("n3")) {
                    assertEquals(OLD, members.machine(id).reachedFormat());
                    var refusal =
                            assertThrows(
                                    ConcordException.Unavailable.class,
                                    () -> members.add(id, NEW, 0));
                    String why = String.valueOf(refusal.getMessage());
                    assertTrue(why.matches(".*not yet confirmed by (n., )*n3\\..*"), why);
                }
                members.assertAgree();
            }
            members.ids().forEach(id -> Durable.await(() -> isAccepted(members, id)));
            members.assertAgree();
            members.ids().forEach(id -> assertEquals(NEW, members.machine(id).reachedFormat()));
        }
    }

    @Test
    void everyMemberOfANewClusterWritesTheNewFormatAsSoonAsItIsOpen() {
        try (Engines members = new Engines(directory, 3, Map.of())) {
            members.open(
                    Map.of("n1", NEW, "n2", NEW, "n3", NEW), engine -> Engines.add(engine, NEW, 0));
            members.ids().forEach(id -> assertEquals(NEW, members.machine(id).reachedFormat()));
        }
    }

    @Test
    void oneOldFounderHoldsTheNewFormatBack() {
        try (Engines members = new Engines(directory, 3, Map.of())) {
            members.open(Map.of("n1", NEW, "n2", NEW, "n3", OLD));
            for (String id : members.ids()) {
                assertFalse(isAccepted(members, id), id);
                members.add(id, OLD, 0);
                assertEquals(OLD, members.machine(id).reachedFormat());
            }
        }
    }

    @Test
    void aMemberDoesNotStartBesideOneThatItsFirstWriteWouldStop() {
        try (Engines members = new Engines(directory, 2, Map.of())) {
            members.open(Map.of("n1", OLD, "n2", OLD));
            members.ids().forEach(members::close);

            var failure =
                    assertThrows(
                            CompletionException.class,
                            () -> members.open(Map.of("n1", OLD - 1, "n2", OLD)));

            var refusal = assertInstanceOf(ConcordException.OpenFailed.class, failure.getCause());
            assertTrue(refusal.reason().contains("n1 is too old"), refusal::reason);
            assertTrue(members.machine("n1").reachedFormat() < OLD);
        }
    }

    /// With a vote, it would leave the only other member without a majority.
    @Test
    @Tag("long")
    void aNewcomerRefusesSuchAClusterBeforeItGetsAVote() {
        Map<String, Map<String, String>> settings = new HashMap<>();
        try (Engines members = new Engines(directory, 2, settings)) {
            settings.put("n1", Map.of("cluster.members", "n1@" + members.address("n1")));
            members.open(Map.of("n1", OLD - 1));
            Engine old = members.of("n1");
            var opening =
                    CompletableFuture.runAsync(
                            () -> members.open(Map.of("n2", OLD)), Thread::startVirtualThread);
            var _ =
                    CompletableFuture.runAsync(
                            () -> old.cluster().add("n2", members.address("n2").toString()),
                            Thread::startVirtualThread);

            var failure = assertThrows(CompletionException.class, opening::join);

            var refusal = assertInstanceOf(ConcordException.OpenFailed.class, failure.getCause());
            assertTrue(refusal.reason().contains("n1 is too old"), refusal::reason);
            assertEquals(List.of("n1"), old.quorum().orElseThrow().voters());
        }
    }

    @Test
    void aMemberThatHasNotReportedHoldsNoFormatOfTheLastReleaseBack() {
        try (Engines members = new Engines(directory, 3, Map.of())) {
            members.open(Map.of("n1", NEW, "n2", NEW, "n3", NEW));
            members.ids().forEach(members::close);

            members.open(Map.of("n1", NEW, "n2", NEW));

            members.add("n1", OLD, 0);
            assertFalse(isAccepted(members, "n1"));
        }
    }

    private static boolean isAccepted(Engines members, String id) {
        try {
            members.add(id, NEW, 0);
            return true;
        } catch (ConcordException.Unavailable e) {
            return false;
        }
    }
}
