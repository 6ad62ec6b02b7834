package concord.raft.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Json;
import concord.raft.cluster.Lineage;
import concord.raft.cluster.Sighting;
import concord.raft.health.HealthReport;
import concord.raft.health.Standing;
import concord.raft.peer.Links;
import concord.raft.wire.PeerCall;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// The newest format that all members read, and the smallest of their limits.
class CommonCapabilitiesTest {

    private static final Capabilities OWN = new Capabilities(11, 1000, 5000);

    private final AtomicInteger reached = new AtomicInteger();
    private final CommonCapabilities common = new CommonCapabilities("n1", OWN, reached::get);

    @Test
    void aStandaloneMemberSendsNoRequests() {
        common.members(List.of("n1"));
        assertEquals(OWN, common.now());
    }

    @Test
    void beforeTheMembersAreKnownOnlyTheAssumedFormatIs() {
        assertEquals(new Capabilities(9, 1000, 5000), common.now());
        common.heard("n2", new Capabilities(10, 900, 5000));
        assertEquals(new Capabilities(9, 1000, 5000), common.now());
    }

    @Test
    void aMemberThatWasNotHeardReadsTheAssumedFormatAndNamesNoLimits() {
        common.members(List.of("n1", "n2", "n3"));
        common.heard("n2", new Capabilities(10, 900, 7000));
        assertEquals(new Capabilities(9, 900, 5000), common.now());
        common.heard("n3", new Capabilities(12, 2000, 4000));
        assertEquals(new Capabilities(10, 900, 4000), common.now());
    }

    @Test
    void aMembersLatestReportAppliesUntilItIsRemoved() {
        common.members(List.of("n1", "n2"));
        common.heard("n2", new Capabilities(10, 900, 5000));
        common.heard("n2", new Capabilities(11, 800, 5000));
        assertEquals(new Capabilities(11, 800, 5000), common.now());
        common.members(List.of("n1"));
        assertEquals(OWN, common.now());
    }

    @Test
    void oneThatIsAboutToBeAddedCountsFromTheMomentThatItIs() {
        common.members(List.of("n1"));
        common.heard("n2", new Capabilities(11, 900, 4000));
        assertEquals(OWN, common.now());
        common.members(List.of("n1", "n2"));
        assertEquals(new Capabilities(11, 900, 4000), common.now());
    }

    @Test
    void theFormatNeverDecreasesAndAMemberThatCannotReadItIsNotAdded() {
        common.members(List.of("n1", "n2"));
        common.heard("n2", new Capabilities(10, 900, 5000));
        common.heard("n2", Capabilities.UNREPORTED);
        assertEquals(new Capabilities(10, 1000, 5000), common.now());
        String refusal =
                refusal(
                        () -> common.requireReads("n3", Capabilities.UNREPORTED),
                        "INVALID_REQUEST");
        assertTrue(refusal.startsWith("n3 reads command formats up to 9"), refusal);
    }

    @Test
    void everyMemberIsAssumedToReadTheFormatOfTheLog() {
        reached.set(10);
        assertEquals(10, common.now().commandFormat());
        common.requireRead(10);
        common.members(List.of("n1", "n2", "n3"));
        assertEquals(10, common.now().commandFormat());
        common.heard("n3", OWN);
        String refusal = refusal(() -> common.requireRead(11), "CLUSTER_UNAVAILABLE");
        assertTrue(
                refusal.contains(
                        "command format 11, but support for it is not yet confirmed by n2."),
                refusal);
    }

    @Test
    void aReportIsAwaitedOnlyWhileItHoldsTheFormatBack() {
        common.members(List.of("n1", "n2", "n3"));
        common.heard("n2", OWN);
        assertFalse(common.awaits("n2"));
        assertTrue(common.awaits("n3"));
        reached.set(OWN.commandFormat());
        assertFalse(common.awaits("n3"));
    }

    private static String refusal(Executable call, String code) {
        var refusal = assertThrows(ConcordException.class, call);
        assertEquals(code, refusal.code().name());
        return String.valueOf(refusal.getMessage());
    }

    @Test
    void anOpeningMemberLimitsOnlyWhatItCouldNotReceive() {
        var large =
                new CommonCapabilities("n1", new Capabilities(11, 64L << 20, 5000), reached::get);
        large.members(List.of("n1", "n2"));
        large.heard(
                new Handshake("n2", "test", "", "", List.of(), 3)
                        .with(
                                new Capabilities(11, 10, 10),
                                new HealthReport(
                                        "p",
                                        true,
                                        "",
                                        false,
                                        0,
                                        0,
                                        HealthReport.UNREPORTED.standing()),
                                "",
                                Introduction.NONE));
        assertEquals(
                new Capabilities(11, Settings.VALUE_MAX_BYTES.defaultValue(), 5000), large.now());
    }

    @Test
    void aHandshakeCarriesThem() {
        Handshake told = new Handshake("n1", "test", "", "", List.of(), 3);
        assertEquals(Capabilities.UNREPORTED, told.capabilities());
        Handshake whole =
                told.with(
                        OWN,
                        new HealthReport(
                                "p", true, "full", true, 7, 9, new Standing(3, true, 11, true)),
                        "no leader",
                        new Introduction(
                                Lineage.of("d").next(1, 2),
                                "n2",
                                "e",
                                new Sighting("e", 3, 4, 5),
                                6,
                                7));
        assertEquals(whole, Handshake.read(whole.encoded()));
        byte[] first = Json.bytes(Json.object().put("node", "n1").put("name", "test"));
        assertEquals(Capabilities.UNREPORTED, Handshake.read(first).capabilities());
        assertEquals(HealthReport.UNREPORTED, Handshake.read(first).health());
    }

    @Test
    void aMemberReportsTheLimitsOfItsSettings(@TempDir Path directory) {
        try (TestCluster cluster =
                        TestCluster.of(1)
                                .set(Settings.VALUE_MAX_BYTES.name(), "3MiB")
                                .start(directory);
                Links links = new Links("stranger", () -> "", null, 1 << 20)) {
            Endpoint address = Endpoint.parse("a member", cluster.address("n1"));
            Handshake told =
                    Handshake.read(
                            links.ask(address, PeerCall.HELLO, new byte[0], Duration.ofSeconds(5))
                                    .join());
            assertEquals(
                    new Capabilities(9, 3 << 20, Settings.STORE_MAX_BYTES.defaultValue()),
                    told.capabilities());
        }
    }
}
