package concord.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Java's recipe and the lock services of HTTP, gRPC and etcd take turns at one lock, while members
/// are cut off and restarted.
@Tag("long")
@Tag("system")
class OneLockIT {

    private record Turn(LockProtocol protocol, long token) {}

    private final List<Turn> turns = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable LockProtocol> holder = new AtomicReference<>();
    private final List<CompletableFuture<?>> callers = new ArrayList<>();
    private volatile List<LockProtocol.Member> members = List.of();
    private volatile boolean isOver;

    @Test
    void hasOneHolderAtATime(@TempDir Path directory) {
        try (TestCluster cluster =
                TestCluster.of(3)
                        .set("etcd.port", "0")
                        .set("http.port", "0")
                        .set("limits.operation-timeout", "2s")
                        .start(directory)) {
            members = cluster.members().stream().map(LockProtocol.Member::serving).toList();
            for (LockProtocol protocol : LockProtocol.values()) {
                callers.add(
                        CompletableFuture.runAsync(
                                () -> call(protocol), Thread::startVirtualThread));
            }
            for (int round = 0; round < 3; round++) {
                awaitTurnsOfAll();
                cluster.network().isolate(cluster.awaitLeader().status().node());
                awaitTurnsOfAll();
                cluster.network().heal();
                awaitTurnsOfAll();
                restartLeader(cluster);
            }
            awaitTurnsOfAll();
            isOver = true;
            callers.forEach(CompletableFuture::join);
        } finally {
            isOver = true;
            members.forEach(LockProtocol.Member::close);
        }
        for (int i = 1; i < turns.size(); i++) {
            assertTrue(turns.get(i - 1).token < turns.get(i).token, "the token of " + turns.get(i));
        }
    }

    private void restartLeader(TestCluster cluster) {
        Concord leader = cluster.awaitLeader();
        String name = leader.status().node();
        List<LockProtocol.Member> next = new ArrayList<>(members);
        cluster.stop(name);
        Concord again = cluster.restart(name);
        for (int i = 0; i < next.size(); i++) {
            if (next.get(i).concord().equals(leader)) {
                next.set(i, LockProtocol.Member.serving(again)).close();
            }
        }
        members = next;
    }

    private void awaitTurnsOfAll() {
        int from = turns.size();
        Await.until(
                "a turn of each protocol",
                () -> {
                    callers.forEach(it -> it.getNow(null)); // throws the failure of a caller
                    Set<LockProtocol> served = new HashSet<>();
                    turns.stream().skip(from).forEach(it -> served.add(it.protocol));
                    return served.size() == LockProtocol.values().length;
                });
    }

    private void call(LockProtocol protocol) {
        Random random = new Random(protocol.name().hashCode());
        while (!isOver) {
            try {
                LockProtocol.Grant grant =
                        protocol.acquire(
                                members.get(random.nextInt(3)), "job", Duration.ofSeconds(3));
                if (grant.isValid().getAsBoolean()) {
                    work(protocol, grant);
                }
                grant.release().close();
            } catch (ConcordException | StatusRuntimeException | IOException e) {
                // its place ends with its TTL
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }
    }

    /// A grant that runs out during the work, as on a busy machine, proves nothing.
    private void work(LockProtocol protocol, LockProtocol.Grant grant) throws InterruptedException {
        holder.set(protocol);
        Thread.sleep(20);
        synchronized (turns) {
            LockProtocol last = holder.get();
            if (grant.isValid().getAsBoolean()) {
                assertEquals(protocol, last, "two hold the lock");
                turns.add(new Turn(protocol, grant.token()));
            }
        }
    }
}
