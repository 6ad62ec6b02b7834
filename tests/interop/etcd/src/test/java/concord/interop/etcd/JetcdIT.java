package concord.interop.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Uses the image through jetcd. With `SERVER_PROGRAM=etcd`, the same tests run against etcd.
@Timeout(120)
@Tag("system")
class JetcdIT {

    private static final GetOption PREFIX = GetOption.builder().isPrefix(true).build();

    @TempDir static Path directory;
    private static String address = "";

    @AutoClose
    private final Client client = Client.builder().endpoints("http://" + address).build();

    private final KV kv = client.getKVClient();
    private final Lease leases = client.getLeaseClient();

    /// The events and errors of the test's watch.
    private final BlockingQueue<Object> watched = new LinkedBlockingQueue<>();

    @BeforeAll
    static void start() throws Exception {
        address =
                Scripts.run("./server.sh", "start", directory.toString())
                        .lines()
                        .toList()
                        .getLast();
    }

    @AfterAll
    static void stop() throws Exception {
        Scripts.run("./server.sh", "stop", directory.toString());
    }

    @Test
    void aRangeIsSortedLimitedDeletedAndReadInThePast() throws Exception {
        put("r/a", "2");
        put("r/b", "3");
        long revision = put("r/c", "1");
        var highest =
                GetOption.builder()
                        .isPrefix(true)
                        .withSortField(GetOption.SortTarget.VALUE)
                        .withSortOrder(GetOption.SortOrder.DESCEND)
                        .withLimit(2);
        var page = kv.get(bytes("r/"), highest.build()).get();
        assertEquals(List.of("r/b=3", "r/a=2"), texts(page.getKvs()));
        assertEquals(3, page.getCount());
        assertTrue(page.isMore());

        var deleted = kv.delete(bytes("r/"), DeleteOption.builder().isPrefix(true).build()).get();
        assertEquals(3, deleted.getDeleted());
        assertEquals(List.of(), list("r/"));
        var past = kv.get(bytes("r/"), highest.withRevision(revision).build()).get();
        assertEquals(texts(page.getKvs()), texts(past.getKvs()));
    }

    @Test
    void aNestedTransactionComparesTheStateBeforeAnyWrite() throws Exception {
        Cmp unchanged = new Cmp(bytes("t/a"), Cmp.Op.EQUAL, CmpTarget.modRevision(put("t/a", "1")));
        Op nested =
                Op.txn(
                        new Cmp[] {unchanged},
                        new Op[] {putting("t/b", "then")},
                        new Op[] {putting("t/b", "else")});
        assertTrue(
                kv.txn()
                        .If(unchanged)
                        .Then(putting("t/a", "2"), nested)
                        .commit()
                        .get()
                        .isSucceeded());
        assertFalse(kv.txn().If(unchanged).Then(putting("t/a", "3")).commit().get().isSucceeded());
        assertEquals(List.of("t/a=2", "t/b=then"), list("t/"));
    }

    @Test
    void aLeaseIsRenewedAndRevokedWithItsKeys() throws Exception {
        long id = lease(600);
        kv.put(bytes("l/a"), bytes("1"), PutOption.builder().withLeaseId(id).build()).get();
        assertEquals(600, leases.keepAliveOnce(id).get().getTTL());
        LeaseOption withKeys = LeaseOption.builder().withAttachedKeys().build();
        assertEquals(List.of(bytes("l/a")), leases.timeToLive(id, withKeys).get().getKeys());

        leases.revoke(id).get();
        assertEquals(List.of(), list("l/"));
        assertEquals(-1, leases.timeToLive(id, withKeys).get().getTTL());
        String error = assertThrows(ExecutionException.class, leases.revoke(id)::get).toString();
        assertTrue(error.contains("etcdserver: requested lease not found"), error);
    }

    @Test
    void aWatchReplaysHistoryAndContinuesWithNewChanges() throws Exception {
        try (var _ = watch("w/", put("w/a", "1"))) {
            assertEquals("w/a=1", text(next().getKeyValue()));
            put("elsewhere", "1");
            put("w/a", "2");
            kv.delete(bytes("w/a")).get();
            assertEquals("w/a=2", text(next().getKeyValue()));
            WatchEvent deletion = next();
            assertEquals(WatchEvent.EventType.DELETE, deletion.getEventType());
            assertEquals("w/a=2", text(deletion.getPrevKV()));
        }
    }

    @Test
    void aWatchOfCompactedHistoryFailsWithTheOldestRevision() throws Exception {
        long gone = put("c/a", "1");
        long oldest = put("c/a", "2");
        kv.compact(oldest).get();
        try (var _ = watch("c/", gone)) {
            var error = assertInstanceOf(CompactedException.class, watched.take());
            assertEquals(oldest, error.getCompactedRevision());
        }
    }

    @Test
    void aLockPassesToTheWaiterWhenItIsReleased() throws Exception {
        Lock locks = client.getLockClient();
        ByteSequence held = locks.lock(bytes("lock"), lease(600)).get().getKey();
        try (var _ = watch("lock/", put("elsewhere", "2"))) {
            var waiter = locks.lock(bytes("lock"), lease(600));
            ByteSequence queued = next().getKeyValue().getKey();
            assertEquals(2, list("lock/").size());
            assertFalse(waiter.isDone());
            locks.unlock(held).get();
            assertEquals(queued, waiter.get().getKey());
        }
    }

    @Test
    void anAbandonedLockCallLeavesTheQueueUnlessItWasRetried() throws Exception {
        ByteSequence name = bytes("retried");
        Lock locks = client.getLockClient();
        ByteSequence held = locks.lock(name, lease(600)).get().getKey();
        long retrying = lease(600);
        try (var _ = watch("retried/", put("elsewhere", "3"))) {
            Client lost = Client.builder().endpoints("http://" + address).build();
            var _ = lost.getLockClient().lock(name, retrying);
            ByteSequence kept = next().getKeyValue().getKey();
            var _ = lost.getLockClient().lock(name, lease(600));
            ByteSequence abandoned = next().getKeyValue().getKey();
            var retry = locks.lock(name, retrying);
            assertEquals(kept, next().getKeyValue().getKey());

            lost.close();

            assertEquals(abandoned, next().getKeyValue().getKey());
            locks.unlock(held).get();
            assertEquals(kept, retry.get().getKey());
            assertEquals(1, list("retried/").size());
        }
    }

    private long put(String key, String value) throws Exception {
        return kv.put(bytes(key), bytes(value)).get().getHeader().getRevision();
    }

    private List<String> list(String prefix) throws Exception {
        return texts(kv.get(bytes(prefix), PREFIX).get().getKvs());
    }

    private long lease(long seconds) throws Exception {
        return leases.grant(seconds).get().getID();
    }

    private Watch.Watcher watch(String prefix, long from) {
        var option = WatchOption.builder().isPrefix(true).withRevision(from).withPrevKV(true);
        var listener =
                Watch.listener(
                        response -> watched.addAll(response.getEvents()),
                        error -> watched.add(error));
        return client.getWatchClient().watch(bytes(prefix), option.build(), listener);
    }

    private WatchEvent next() throws InterruptedException {
        return assertInstanceOf(WatchEvent.class, watched.take());
    }

    private static Op putting(String key, String value) {
        return Op.put(bytes(key), bytes(value), PutOption.DEFAULT);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static String text(KeyValue entry) {
        return entry.getKey().toString(UTF_8) + "=" + entry.getValue().toString(UTF_8);
    }

    private static List<String> texts(List<KeyValue> entries) {
        return entries.stream().map(JetcdIT::text).toList();
    }
}
