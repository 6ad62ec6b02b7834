package concord.raft.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.file.OpenFiles;
import concord.raft.tls.SecretTls;
import concord.raft.wire.PeerCall;
import concord.raft.wire.Request;
import concord.testkit.Await;
import concord.tls.SharedSecret;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Real connections to a [Mirror], and the limits of its port.
@Timeout(300)
class PeerPortTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final byte[] PING = {1};
    private static final byte[] GREETING = "CONCORD\1".getBytes(US_ASCII);

    private final BlockingQueue<Object> replies = new LinkedBlockingQueue<>();

    private Connection.Stream open(Links links, Mirror to, PeerCall kind) {
        return links.bulk(to.address)
                .open(kind, new Request("n1", "", new byte[0]), replies::add, replies::add);
    }

    private static void assertAnswers(Links links, Mirror mirror) {
        assertArrayEquals(PING, links.ask(mirror.address, PeerCall.HELLO, PING, LIMIT).join());
    }

    private static String failure(CompletableFuture<?> call) {
        return PeerService.reason(assertThrows(CompletionException.class, call::join));
    }

    private static Socket greeted(Mirror mirror) throws IOException {
        Socket socket = mirror.socket();
        socket.getOutputStream().write(GREETING);
        assertArrayEquals(GREETING, socket.getInputStream().readNBytes(GREETING.length));
        return socket;
    }

    private static void assertClosed(Socket socket) throws IOException {
        try {
            assertEquals(-1, socket.getInputStream().read());
        } catch (SocketException reset) {
            assertTrue(String.valueOf(reset.getMessage()).contains("reset"), reset::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesOfAnySizeArriveInOrderWhicheverThreadHandlesThem(boolean tls) throws Exception {
        Random random = new Random(1);
        List<byte[]> sent = new ArrayList<>();
        try (Mirror mirror = new Mirror(tls);
                Links links = Mirror.links(tls)) {
            Connection.Stream stream = open(links, mirror, PeerCall.APPEND);
            for (int i = 0; i < 100; i++) {
                sent.add(new byte[i == 50 ? Mirror.MAX_BYTES : 1 + random.nextInt(1 << (i % 19))]);
                random.nextBytes(sent.getLast());
                stream.send(sent.getLast());
            }
            for (byte[] message : sent) {
                assertArrayEquals(message, (byte[]) replies.take());
            }
            stream.close();
            mirror.endedStreams.acquire();
        }
    }

    @Test
    void aRefusalEndsOnlyItsCall() throws InterruptedException {
        try (Mirror mirror = new Mirror(false);
                Links links = Mirror.links(false)) {
            assertAnswers(links, mirror);
            long session = links.session(mirror.address);
            assertEquals(
                    mirror.address + ": it is empty",
                    failure(links.ask(mirror.address, PeerCall.HELLO, new byte[0], LIMIT)));
            assertEquals(session, links.session(mirror.address));

            Connection.Stream stream = open(links, mirror, PeerCall.APPEND);
            stream.send(new byte[0]);
            stream.send(PING);
            assertInstanceOf(IllegalStateException.class, replies.take());
            mirror.endedStreams.acquire();
            assertEquals(List.of(), List.copyOf(replies));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatStopsReadingHoldsUpNoOtherCallAndLosesItsConnection(boolean tls)
            throws InterruptedException {
        try (Mirror mirror = new Mirror(tls);
                Links links = Mirror.links(tls)) {
            Connection.Stream stream = open(links, mirror, PeerCall.SNAPSHOT);
            byte[] chunk = new byte[Mirror.MAX_BYTES];
            for (int i = 0; i < 100 && replies.isEmpty(); i++) {
                stream.send(chunk);
                assertAnswers(links, mirror);
            }
            String end = replies.take().toString();
            assertTrue(end.contains("the other side has not taken"), end);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 'GET / HTTP/1.1'", "true, 'GET / HTTP/1.1'", "true, 'PRI * HTTP/2.0'"})
    void aProbeIsClosedWithoutAnAnswer(boolean tls, String line) throws IOException {
        try (Mirror mirror = new Mirror(tls);
                Socket probe = mirror.socket()) {
            probe.getOutputStream().write((line + "\r\n\r\n").getBytes(US_ASCII));
            assertClosed(probe);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Mirror.MAX_BYTES + 1, Integer.MAX_VALUE, -1})
    void aFrameThatIsTooLargeClosesItsConnection(int length) throws IOException {
        try (Mirror mirror = new Mirror(false);
                Socket socket = greeted(mirror)) {
            socket.getOutputStream().write(ByteBuffer.allocate(9).putInt(length).array());
            assertClosed(socket);
        }
    }

    @Test
    void silentConnectionsDisplaceEachOtherAndNoMember() throws IOException {
        List<Socket> silent = new ArrayList<>();
        try (Mirror mirror = new Mirror(true);
                Links before = Mirror.links(true);
                Links after = Mirror.links(true)) {
            assertAnswers(before, mirror);
            long session = before.session(mirror.address);
            for (int i = 0; i < 200; i++) {
                silent.add(mirror.socket());
            }
            silent.getFirst().setSoTimeout(5_000); // sooner than its greeting is overdue
            assertClosed(silent.getFirst());
            assertAnswers(after, mirror);
            assertAnswers(before, mirror);
            assertEquals(session, before.session(mirror.address));
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void aFullPortClosesTheConnectionThatWasSilentLongest() throws IOException {
        List<Socket> open = new ArrayList<>();
        try (Mirror mirror = new Mirror(false);
                Links first = Mirror.links(false);
                Links second = Mirror.links(false)) {
            assertAnswers(first, mirror);
            long session = first.session(mirror.address);
            while (1 + open.size() < OpenFiles.forMember(256)) {
                open.add(greeted(mirror));
            }
            open.getLast().shutdownOutput();
            assertClosed(open.getLast());
            open.add(greeted(mirror)); // takes the free place
            assertAnswers(first, mirror);

            assertAnswers(second, mirror);
            assertClosed(open.getFirst());
            assertAnswers(first, mirror);
            assertEquals(session, first.session(mirror.address));
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    @Test
    @Tag("long")
    void anUnfinishedGreetingAndAnUnfinishedFrameAreGivenUp() throws IOException {
        try (Mirror mirror = new Mirror(false);
                Socket greeting = mirror.socket();
                Socket frame = mirror.socket()) {
            greeting.getOutputStream().write(GREETING, 0, 3);
            frame.getOutputStream().write(GREETING);
            frame.getOutputStream().write(ByteBuffer.allocate(10).putInt(2).array());
            assertClosed(greeting);
            frame.setSoTimeout(60_000);
            assertArrayEquals(GREETING, frame.getInputStream().readAllBytes());
        }
    }

    @Test
    void callsBeyondTheLimitAreRefused() {
        try (Mirror mirror = new Mirror(false);
                Links links = Mirror.links(false)) {
            List<CompletableFuture<byte[]>> calls =
                    IntStream.rangeClosed(0, IncomingCalls.MAX_CALLS)
                            .mapToObj(_ -> links.ask(mirror.address, PeerCall.MANAGE, PING, LIMIT))
                            .toList();
            assertTrue(failure(calls.getLast()).contains("too many calls"));
            assertEquals(1, calls.stream().filter(CompletableFuture::isDone).count());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tlsOnOneSideOnlyIsNamed(boolean serverHasTls) {
        try (Mirror mirror = new Mirror(serverHasTls);
                Links links = Mirror.links(!serverHasTls)) {
            String why = failure(links.ask(mirror.address, PeerCall.HELLO, PING, LIMIT));
            assertTrue(why.contains("TLS"), why);
        }
    }

    @Test
    @Tag("long")
    void aMemberWithAnotherSecretLearnsWhy() {
        var secret = new SharedSecret("test", List.of("another-secret-of-this-test"));
        try (Mirror mirror = new Mirror(true);
                Links links =
                        new Links(
                                "n1",
                                () -> "",
                                SecretTls.forPeers(secret, System.getLogger("test")),
                                100)) {
            String why = failure(links.ask(mirror.address, PeerCall.HELLO, PING, LIMIT));
            assertTrue(why.contains("has another cluster.secret"), why);
        }
    }

    /// A leader may apply one change of the members while it invites the next member.
    @Test
    void connectionsToNonMembersAreClosedUnlessAnInvitationIsOpen() {
        try (Mirror invited = new Mirror(false);
                Mirror departed = new Mirror(false);
                Links links = Mirror.links(false)) {
            assertAnswers(links, departed);
            var invitation = links.ask(invited.address, PeerCall.FORM, PING, LIMIT);
            var change = links.ask(departed.address, PeerCall.MANAGE, PING, LIMIT);
            Await.until(
                    "the end of the call to the departed member",
                    () -> {
                        links.retain(List.of());
                        return change.isCompletedExceptionally();
                    });
            assertTrue(failure(change).contains("closed"), () -> failure(change));
            assertAnswers(links, invited);
            assertFalse(invitation.isDone(), invitation::toString);
        }
    }

    @Test
    void closingFailsTheCallsInProgressAndAllLaterOnes() {
        try (Mirror mirror = new Mirror(false)) {
            Links links = Mirror.links(false);
            var waiting = links.ask(mirror.address, PeerCall.MANAGE, PING, LIMIT);
            links.close();
            assertTrue(failure(waiting).contains("this member is closed"));
            var later = links.ask(mirror.address, PeerCall.HELLO, PING, LIMIT);
            assertTrue(failure(later).contains("this member is closed"));
        }
    }
}
