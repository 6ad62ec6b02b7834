package concord.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.recipe.Claim;
import concord.system.server.LockProtocol.Grant;
import concord.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a queue does, whichever way a caller takes into it.
@Timeout(240)
class LockContractTest {

    private static final Duration TTL = Duration.ofMinutes(2);

    private Concord concord;
    private Store store;
    private LockProtocol.Member member;

    @BeforeEach
    void serve(@TempDir Path directory) {
        concord =
                Concord.open(
                        Settings.builder()
                                .set("data.dir", directory.toString())
                                .set("etcd.port", "0")
                                .set("http.port", "0")
                                .set("limits.operation-timeout", "1m")
                                .build());
        store = concord.store();
        member = LockProtocol.Member.serving(concord);
    }

    @AfterEach
    void close() {
        member.close();
        concord.close();
    }

    private long keys() {
        return store.count(Range.prefix("locks/"));
    }

    /// Returns once the caller has its place.
    private FutureTask<Grant> arrive(LockProtocol protocol, String name) {
        long before = keys();
        var grant = new FutureTask<>(() -> protocol.acquire(member, name, TTL));
        Thread.startVirtualThread(grant);
        Await.until("a place for " + protocol, () -> keys() > before);
        return grant;
    }

    @Test
    void callersHoldOneAtATimeInTheOrderOfTheirArrival() throws Exception {
        List<FutureTask<Grant>> queue = new ArrayList<>();
        for (LockProtocol protocol : LockProtocol.values()) {
            queue.add(arrive(protocol, "job"));
        }
        queue.add(arrive(LockProtocol.JAVA, "job"));

        while (!queue.isEmpty()) {
            Grant grant = queue.removeFirst().get();
            List<Claim> claims = Claim.list(store, "job");
            assertEquals(grant.token(), claims.getFirst().token());
            assertEquals(queue.size(), claims.getLast().ahead());
            assertTrue(queue.stream().noneMatch(Future::isDone));
            grant.release().close();
        }
        assertEquals(0, keys());
    }

    @ParameterizedTest
    @EnumSource
    void onlyCallersOfEtcdWaitForALongerName(LockProtocol protocol) throws Exception {
        Grant nested = arrive(LockProtocol.JAVA, "job/1").get();
        FutureTask<Grant> outer = arrive(protocol, "job");

        if (protocol == LockProtocol.ETCD) {
            Await.until("its watch", () -> concord.spi().vitals().watchers() == 2);
            assertFalse(outer.isDone());
            nested.release().close();
        }
        assertTrue(outer.get().token() > nested.token());
    }

    @ParameterizedTest
    @EnumSource
    void aWaiterOutlastsACompactionAndARestore(LockProtocol protocol) throws Exception {
        Grant holder = arrive(LockProtocol.HTTP, "job").get();
        FutureTask<Grant> waiter = arrive(protocol, "job");

        store.compact(store.put("other", 1).revision());
        var _ = concord.backups().restore(concord.backups().create().name());
        assertFalse(waiter.isDone());
        holder.release().close();

        assertTrue(waiter.get().token() > holder.token());
    }

    @ParameterizedTest
    @EnumSource
    void aWaiterFailsWhenItsStoreIsClosed(LockProtocol protocol) throws Exception {
        arrive(LockProtocol.HTTP, "job").get();
        FutureTask<Grant> waiter = arrive(protocol, "job");

        concord.close();

        assertThrows(ExecutionException.class, () -> waiter.get(1, TimeUnit.MINUTES));
    }
}
