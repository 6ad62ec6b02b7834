package concord.multicast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Peer;
import concord.raft.discovery.Discovery;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Members on one machine find each other by multicast; forgeries and replays are rejected.
class MulticastDiscoveryTest {

    private static final String SECRET = "a secret of the test".replace(' ', '-');
    private static final AnnouncementFormat FORMAT = new AnnouncementFormat("concord", SECRET);
    private static final String GROUP_ADDRESS = "239.255.70.70";
    private static final Endpoint ONE = new Endpoint("10.0.0.1", 7001);
    private static final Endpoint TWO = new Endpoint("10.0.0.2", 7002);
    private static final Endpoint THREE = new Endpoint("10.0.0.3", 7003);

    private final HandClock clock = new HandClock();

    /// Each test has its own port, so that tests do not receive each other's announcements.
    private final int port = FreePorts.find(1).getFirst();

    private final InetSocketAddress group =
            new InetSocketAddress(InetAddress.ofLiteral(GROUP_ADDRESS), port);

    @Test
    void twoMembersFindEachOtherButNotOneWithAnotherSecret() {
        try (Discovery stranger = open("n3", THREE, "another secret".repeat(2));
                Discovery one = open("n1", ONE, SECRET);
                Discovery two = open("n2", TWO, SECRET)) {
            await(() -> one.endpoints().equals(Set.of(ONE, TWO)));
            await(() -> two.endpoints().equals(Set.of(ONE, TWO)));
            assertEquals(Set.of(THREE), stranger.endpoints());
        }
    }

    @Test
    @Tag("long")
    void aMemberWithTwoSecretsFindsAndIsFoundByThoseWithEither() {
        String next = "the-next-secret-of-the-test";
        try (Discovery old = open("n1", ONE, SECRET);
                Discovery both = open("n2", TWO, next, SECRET);
                Discovery rotated = open("n3", THREE, next)) {
            await(() -> both.endpoints().equals(Set.of(ONE, TWO, THREE)));
            await(() -> old.endpoints().equals(Set.of(ONE, TWO)));
            await(() -> rotated.endpoints().equals(Set.of(TWO, THREE)));
        }
    }

    @Test
    @Tag("long")
    void itSettlesOnlyAfterItHasHeardTheRunningMembers() {
        try (Discovery _ = open("n1", ONE, SECRET);
                Discovery late = open("n2", TWO, SECRET)) {
            await(late::isSettled);
            assertEquals(Set.of(ONE, TWO), late.endpoints());
        }
    }

    @Test
    @Tag("long")
    void aListenerHearsACopyOfItselfAndIsNotHeard() throws InterruptedException {
        try (Discovery copy = open("n1", ONE, SECRET)) {
            assertEquals(
                    Set.of(ONE, TWO),
                    MulticastDiscovery.listen(
                            group(), "concord", new Peer("n1", TWO), List.of(SECRET), clock));
            assertEquals(Set.of(ONE), copy.endpoints());
        }
    }

    @Test
    @Tag("long")
    void aMemberThatIsSilentIsForgottenAndFoundAgain() {
        try (Discovery one = open("n1", ONE, SECRET)) {
            try (Discovery two = open("n2", TWO, SECRET)) {
                await(() -> one.endpoints().contains(TWO));
                assertFalse(two.endpoints().isEmpty());
            }
            // Repeated, because a copy of its last announcement may still arrive.
            await(() -> {
                clock.pass(DiscoveredMembers.SILENCE.plusNanos(1));
                return one.endpoints().equals(Set.of(ONE));
            });
            try (Discovery _ = open("n2", THREE, SECRET)) {
                await(() -> one.endpoints().equals(Set.of(ONE, THREE)));
            }
        }
    }

    @Test
    void aRecordedDatagramIsRefused() throws IOException {

        try (Discovery one = open("n1", ONE, SECRET);
                MulticastLink link = MulticastLink.open(group)) {
            byte[] recorded = FORMAT.write(announcement("n2", TWO, 1));
            link.send(() -> recorded);
            await(() -> one.endpoints().contains(TWO));

            clock.pass(DiscoveredMembers.SILENCE.plusNanos(1));
            link.send(() -> recorded);
            link.send(() -> FORMAT.write(announcement("n3", THREE, 2)));
            await(() -> one.endpoints().contains(THREE)); // and so the one before was received
            assertEquals(Set.of(ONE, THREE), one.endpoints());
        }
    }

    @Test
    @Tag("long")
    void datagramsThatAreDamagedDoNoHarm() throws IOException {
        long seed = Long.getLong("seed", new SplittableRandom().nextLong(1_000_000));
        System.out.println("Damaged datagrams begin with -Dseed=" + seed);
        RandomGenerator random = new SplittableRandom(seed);

        try (Discovery one = open("n1", ONE, SECRET);
                MulticastLink link = MulticastLink.open(group)) {
            for (int i = 0; i < 500; i++) {
                byte[] datagram = FORMAT.write(announcement("n2", TWO, i));
                byte[] cut = Arrays.copyOf(datagram, random.nextInt(datagram.length));
                byte[] noise = new byte[random.nextInt(1400)];
                random.nextBytes(noise);
                link.send(() -> cut);
                link.send(() -> noise);
            }
            await(() -> {
                link.send(() -> FORMAT.write(announcement("n3", THREE, random.nextLong())));
                return one.endpoints().contains(THREE);
            });
            assertEquals(Set.of(ONE, THREE), one.endpoints());
        }
    }

    @Test
    void theSecretIsRequired() {
        String message =
                refusal(ConcordException.InvalidRequest.class, group(), new Peer("n1", ONE));
        assertTrue(message.contains("cluster.secret is not set"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1:7007", "example.com:7007", "[fd00::1]:7007", "239.1.1.1"})
    void anInvalidGroupIsRefused(String group) {
        String message =
                refusal(ConcordException.InvalidRequest.class, group, new Peer("n1", ONE), SECRET);
        assertTrue(message.startsWith("cluster.multicast-group "), message);
        assertTrue(message.contains("'" + group + "'"), message);
    }

    @Test
    void aPortThatAnotherProgramHasIsNamed() throws IOException {
        try (DatagramChannel other = DatagramChannel.open(StandardProtocolFamily.INET)) {
            other.bind(new InetSocketAddress(port));
            String message =
                    refusal(
                            ConcordException.OpenFailed.class,
                            group(),
                            new Peer("n1", ONE),
                            SECRET);
            assertTrue(message.contains("UDP port " + port + " cannot be bound"), message);
        }
    }

    @Test
    @Tag("long")
    void aClosedDiscoveryIsSilentAndCanBeClosedAgain() {
        Discovery one = open("n1", ONE, SECRET);
        one.close();
        one.close();
        try (Discovery two = open("n2", TWO, SECRET)) {
            assertEquals(Set.of(TWO), two.endpoints());
        }
    }

    private Announcement announcement(String id, Endpoint address, long sequence) {
        return new Announcement("concord", new Peer(id, address), clock.millis(), 7, sequence);
    }

    private Discovery open(String id, Endpoint address, String... secrets) {
        return MulticastDiscovery.open(
                group(), "concord", new Peer(id, address), List.of(secrets), clock);
    }

    private String refusal(
            Class<? extends ConcordException> type, String group, Peer self, String... secrets) {
        return String.valueOf(
                assertThrows(
                                type,
                                () ->
                                        MulticastDiscovery.open(
                                                group, "concord", self, List.of(secrets), clock))
                        .getMessage());
    }

    private String group() {
        return GROUP_ADDRESS + ":" + port;
    }

    private static void await(BooleanSupplier condition) {
        Await.until("the announcements", condition);
    }
}
