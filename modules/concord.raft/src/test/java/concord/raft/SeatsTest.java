package concord.raft;

import static concord.core.request.Seating.Change.CANCEL;
import static concord.core.request.Seating.Change.MOVE;
import static concord.core.request.Seating.Change.PROMOTE;
import static concord.core.request.Seating.Change.RESERVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.facade.AccessFacade;
import concord.core.request.ProtocolRequest;
import concord.core.request.Request;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Members that are added before they run, starting from a standalone one.
class SeatsTest {

    private final List<Integer> ports = FreePorts.find(4);

    @TempDir Path directory;

    private String address(int n) {
        return "localhost:" + ports.get(n);
    }

    private Concord open(int n, Map<String, String> more) {
        Map<String, String> texts =
                new HashMap<>(
                        Map.of(
                                "node.id",
                                "n" + n,
                                "data.dir",
                                directory.resolve("n" + n).toString(),
                                "raft.port",
                                "" + ports.get(n),
                                "raft.advertise",
                                address(n),
                                "raft.election-timeout",
                                "2s",
                                "limits.operation-timeout",
                                "60s",
                                "cluster.initial-only",
                                "true"));
        texts.putAll(more);
        return Concord.open(Settings.parse(texts));
    }

    private Concord join() {
        return open(
                1,
                Map.of(
                        "cluster.join-only",
                        "true",
                        "cluster.members",
                        "n0@" + address(0) + ",n1@" + address(1)));
    }

    private static <R> R ask(Concord member, Request<R> request) {
        AccessFacade access = (AccessFacade) member.access();
        return access.handler().handle(request, access.context().reading(Consistency.EVENTUAL));
    }

    private static void change(Concord member, Seating.Change change, Seat seat) {
        ask(member, new ProtocolRequest.ChangeSeat(change, seat));
    }

    private static List<Seat> seats(Concord member) {
        return ask(member, new ProtocolRequest.ListSeats());
    }

    private static void assertRefused(
            String reason, Concord member, Seating.Change change, Seat seat) {
        String why =
                assertThrows(ConcordException.class, () -> change(member, change, seat)).toString();
        assertTrue(why.contains(reason), why);
    }

    private static long count(Store store, AtomicBoolean isOver) {
        long puts = 0;
        while (!isOver.get()) {
            store.put("count", Value.of(++puts));
        }
        return puts;
    }

    /// A lone caller writes the log on its own thread.
    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    @Tag("long")
    void aStandaloneMemberGrowsWithoutFailingAWriteOrAWatch(int callers) throws Exception {
        try (Concord first =
                        open(0, Map.of("cluster.name", "named", "snapshot.log-bytes", "1MiB"));
                Watcher watcher = first.store().watch(Watch.prefix("last"))) {
            Durable.fill(first.store(), "old", 1000 * callers, 500);
            AtomicBoolean isOver = new AtomicBoolean();
            List<CompletableFuture<Long>> writers =
                    Stream.generate(() ->
                                    CompletableFuture.supplyAsync(
                                            () -> count(first.store(), isOver),
                                            Thread.ofPlatform()::start))
                            .limit(callers)
                            .toList();
            change(first, RESERVE, new Seat(7, "", address(1), true));
            isOver.set(true);
            long puts = writers.stream().mapToLong(CompletableFuture::join).sum();

            try (Concord second = join()) {
                Await.until(
                        "the vote",
                        () -> seats(second).contains(new Seat(7, "n1", address(1), true)));
                assertEquals(first.cluster().identity(), second.cluster().identity());
                assertEquals(puts, second.store().get("count").orElseThrow().version());
                assertEquals(
                        second.store().put("last", Value.of(1)).revision(),
                        watcher.next().revision());
                Writers.assertAgree(first::cluster, 2);
            }
        }
    }

    @Test
    @Tag("long")
    void aSeatOutlivesARestartAndALearnerWaitsForItsPromotion() {
        Seat vacant = new Seat(7, "", address(1), false);
        try (Concord first = open(0, Map.of("cluster.name", "named"))) {
            change(first, RESERVE, vacant.at(address(3)));
            change(first, MOVE, vacant);
            assertRefused("another member has", first, RESERVE, new Seat(8, "", address(1), true));
            assertRefused("another member has", first, MOVE, vacant.at(address(0)));
            assertRefused("has caught up", first, PROMOTE, vacant);
            Seat mistake = new Seat(9, "", address(2), true);
            change(first, RESERVE, mistake);
            change(first, CANCEL, mistake);
        }
        Seat founder = new Seat(0, "n0", address(0), true);
        try (Concord first = open(0, Map.of())) {
            assertEquals(List.of(founder, vacant), seats(first));
            try (Concord second = join()) {
                second.store().put("k", Value.of(1));
                assertEquals(List.of(founder, new Seat(7, "n1", address(1), false)), seats(first));
                assertRefused("check the members", second, CANCEL, vacant);
                first.cluster().remove("n1");
                assertEquals(List.of(founder), seats(first));
            }
        }
    }

    @Test
    void aStandaloneMemberOpensNoUnprotectedPortBeyondLoopback() {
        try (Concord first = open(0, Map.of("raft.host", "192.0.2.1"))) {
            assertRefused("raft.insecure: true", first, RESERVE, new Seat(7, "", address(1), true));
            first.store().put("k", Value.of(1));
            assertEquals(List.of(Seat.alone("n0")), seats(first));
        }
    }

    @Test
    void aMemberThatCannotOpenItsPortStaysStandalone() throws IOException {
        Seat seat = new Seat(7, "", address(1), true);
        try (ServerSocket _ =
                new ServerSocket(ports.getFirst(), 1, InetAddress.getLoopbackAddress())) {
            try (Concord first = open(0, Map.of())) {
                assertRefused("cannot open its Raft port", first, RESERVE, seat);
                assertRefused("no member can connect", first, RESERVE, seat.at("0.0.0.0:1"));
                first.store().put("k", Value.of(1));
            }
            try (Concord first = open(0, Map.of())) {
                assertEquals(List.of(Seat.alone("n0")), seats(first));
            }
        }
        try (Concord first = open(0, Map.of("cluster.initial-only", "false"))) {
            assertRefused("standalone", first, RESERVE, seat);
        }
    }
}
