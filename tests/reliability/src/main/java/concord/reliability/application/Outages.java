package concord.reliability.application;

import static concord.reliability.world.Machine.CLIENT_PORT;
import static concord.reliability.world.Network.RAFT_PORT;
import static java.util.Comparator.comparingLong;

import concord.reliability.client.Waiting;
import concord.reliability.fault.Journal;
import concord.reliability.world.Machine;
import concord.reliability.world.Network;
import concord.reliability.world.Nginx;
import concord.reliability.world.Sockets;
import concord.reliability.world.Sockets.Socket;
import concord.reliability.world.World;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// Injects each [Outage].
final class Outages {

    private static final Duration FORGOTTEN_AFTER = Duration.ofSeconds(3);
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    private static final Duration RESET_EVERY = Duration.ofSeconds(2);
    private static final int MEGABIT_IN_KILOBYTES = 125;
    private static final int QUEUE_MILLIS = 500;

    private final World world;
    private final Network network;
    private final List<Machine> members;
    private final Journal journal;

    /// The member and the ports of each connection that the current fault has forgotten.
    private final Set<List<Integer>> forgotten = new HashSet<>();

    Outages(World world, Journal journal) {
        this.world = world;
        this.network = world.network();
        this.members = world.machines();
        this.journal = journal;
    }

    /// Returns the member to which the applications send the most.
    Machine busiest() {
        Map<Machine, Long> packets = new HashMap<>();
        members.forEach(it -> packets.put(it, -received(it)));
        Waiting.pass(LOOK_EVERY);
        members.forEach(it -> packets.merge(it, received(it), Long::sum));
        return Collections.max(packets.entrySet(), comparingLong(Map.Entry::getValue)).getKey();
    }

    private static long received(Machine member) {
        return Sockets.accepted(member, CLIENT_PORT).stream().mapToLong(Socket::received).sum();
    }

    /// Makes all members but one refuse clients, and returns the action that ends that.
    Runnable admitOnlyAt(Machine member) {
        members.stream()
                .filter(it -> !it.equals(member))
                .forEach(it -> network.refuse(it.number(), CLIENT_PORT));
        return this::release;
    }

    /// Starts a fault.
    ///
    /// @param victim the member to hit, if the fault [hits one][Outage#hasVictim]
    /// @return the action that ends it
    Runnable start(Outage outage, Machine victim) {
        return switch (outage) {
            case CUT_OFF -> {
                world.isolate(victim, true);
                yield () -> world.isolate(victim, false);
            }
            case UNREACHABLE -> {
                network.block(victim.number(), CLIENT_PORT);
                network.block(victim.number(), Machine.METRICS_PORT);
                yield this::release;
            }
            case KILL -> {
                victim.kill();
                yield victim::start;
            }
            case PAUSE -> {
                victim.pause();
                yield victim::resume;
            }
            case FORGET_PEERS -> {
                Stream.of(Sockets.accepted(victim, RAFT_PORT), Sockets.dialled(victim, RAFT_PORT))
                        .flatMap(List::stream)
                        .forEach(this::forget);
                yield this::release;
            }
            case FORGET -> {
                accepted(CLIENT_PORT).forEach(this::forget);
                yield this::release;
            }
            case FORGET_IDLE -> {
                Runnable stop = repeat(this::forgetIdle, LOOK_EVERY);
                yield () -> {
                    stop.run();
                    release();
                };
            }
            case GOAWAY -> {
                List<Nginx> proxies = members.stream().map(Nginx::new).toList();
                yield () ->
                        count(proxies.stream().mapToLong(Nginx::stop).sum(), "ended by a GOAWAY");
            }
            case RESET -> repeat(this::reset, RESET_EVERY);
            case SLOW_CLIENTS -> network.slowClients(MEGABIT_IN_KILOBYTES, QUEUE_MILLIS);
            case SLOW_PEERS -> {
                members.forEach(
                        it -> network.slow(it.number(), 2 * MEGABIT_IN_KILOBYTES, QUEUE_MILLIS));
                yield () -> members.forEach(it -> network.unthrottle(it.number()));
            }
        };
    }

    /// Lists them all before any is forgotten, so that those which replace them are spared.
    private List<Socket> accepted(int port) {
        return members.stream().flatMap(it -> Sockets.accepted(it, port).stream()).toList();
    }

    private void forgetIdle() {
        Stream.concat(accepted(CLIENT_PORT).stream(), accepted(RAFT_PORT).stream())
                .filter(it -> it.idle().compareTo(FORGOTTEN_AFTER) >= 0)
                .forEach(this::forget);
    }

    private void forget(Socket socket) {
        if (forgotten.add(List.of(socket.member(), socket.localPort(), socket.remotePort()))) {
            socket.forget();
            count(
                    1,
                    "forgotten, of " + (socket.localPort() == CLIENT_PORT ? "clients" : "members"));
        }
    }

    private void reset() {
        members.forEach(it -> count(Sockets.reset(it, CLIENT_PORT).size(), "reset"));
    }

    private void release() {
        members.forEach(it -> network.release(it.number()));
        forgotten.clear();
    }

    private void count(long connections, String fate) {
        for (long i = 0; i < connections; i++) {
            journal.note("connections " + fate);
        }
    }

    /// Repeats an action in the background, and returns the action that ends that.
    private static Runnable repeat(Runnable action, Duration pause) {
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> done =
                CompletableFuture.runAsync(
                        () -> {
                            do {
                                action.run();
                            } while (!Waiting.until(isOver::get, pause));
                        },
                        task -> Thread.ofPlatform().daemon().start(task));
        return () -> {
            isOver.set(true);
            done.join();
        };
    }
}
