package concord.etcd;

import com.google.protobuf.ByteString;
import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Consistency;
import concord.core.CountedPage;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Put;
import concord.core.Range;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.facade.AccessFacade;
import concord.core.hold.Layout;
import concord.core.hold.Mirror;
import concord.core.request.KeyRequest;
import concord.core.spi.Surroundings;
import io.grpc.Status.Code;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// The contenders for a lock or an election: the keys `name/<lease id>`. The oldest key wins.
/// etcd's client libraries use the same [Layout], so they and the server exclude each other.
///
/// It is the mirror of those keys for one call, and only that call's thread uses it.
final class Candidates extends Mirror<Client> {

    private static final long RETRY_NANOS = 1_000_000_000;

    private final Client client;
    private final ByteString name;
    private final Range range;
    private final Map<Key, Entry> queue = new HashMap<>();
    private long revision;

    Candidates(Client client, ByteString name) {
        super(Surroundings.REAL::nanoTime);
        this.client = client;
        this.name = name;
        this.range = Range.prefix(name.concat(ByteString.copyFromUtf8("/")).toByteArray());
        client.call().whenEnded(this::close);
    }

    /// Returns the revision that the copy shows.
    long revision() {
        return revision;
    }

    /// Reads the queue or waits a little for its next change, and returns its first key.
    Optional<Entry> nextLeader() {
        step(client, Client.CHECK_INTERVAL);
        return Layout.first(queue.values());
    }

    /// Joins the queue, or keeps the lease's place in it, and waits to be first.
    Entry acquire(long lease, Value value) {
        Key key = Keys.key(name.concat(ByteString.copyFromUtf8(Layout.endOfEtcdKey(lease))));
        Put put = Put.of(key, value).lifetime(new Lifetime.Leased(lease));
        TxnResult joined = client.ask(new KeyRequest.Execute(Txn.of(put, new CountedRange(range))));
        try {
            startAfter(replace((CountedPage) joined.results().getLast()));
            return awaitFirst(key);
        } catch (RuntimeException e) {
            leave(key, joined.revision());
            throw e;
        } finally {
            close();
        }
    }

    /// As in etcd, only a linearizable read grants the lock.
    private Entry awaitFirst(Key key) {
        while (true) {
            Entry own = queue.get(key);
            if (own == null) {
                throw EtcdError.other(Code.UNKNOWN, "mutex: session is expired");
            } else if (!isBlocked(own)) {
                return own;
            }
            while (own.equals(queue.get(key)) && isBlocked(own)) {
                step(client, Client.CHECK_INTERVAL);
                client.check();
            }
            discard();
            startAfter(read(client));
        }
    }

    private boolean isBlocked(Entry own) {
        return Layout.ETCD.ahead(own, queue.values()).findAny().isPresent();
    }

    @Override
    protected long read(Client source) {
        return replace(source.read(range, Consistency.STRONG));
    }

    private long replace(CountedPage page) {
        queue.clear();
        page.entries().forEach(it -> queue.put(it.key(), it));
        revision = page.revision();
        return revision;
    }

    @Override
    protected Watcher watch(Client source, long from) {
        return source.ask(
                new KeyRequest.Follow(Watch.range(range).from(from)), Consistency.EVENTUAL);
    }

    @Override
    protected void apply(Changes changes) {
        for (Change change : changes.changes()) {
            queue.compute(change.key(), (_, _) -> change.entry().orElse(null));
        }
        revision = changes.revision();
    }

    /// The watch is silent only while this member has no leader. etcd's callers choose with
    /// `hasleader` whether they wait through that.
    @Override
    protected boolean confirm(Client source) {
        return true;
    }

    /// Gives up a place, unless a retry of the call has taken it over and may hold the lock by now.
    /// The call has ended, so neither its deadline nor its interrupt may apply.
    private void leave(Key key, long joinedAt) {
        Delete delete = Delete.of(key).when(Condition.modRevision(joinedAt));
        boolean wasInterrupted = Thread.interrupted();
        try {
            AccessFacade access = client.access();
            if (!tryLeave(access, delete)) {
                Thread.ofVirtual()
                        .name("concord-etcd-leave")
                        .start(() -> keepLeaving(access, delete));
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// A member drops a write that has timed out, and the lease may live on through another member.
    /// The place would then block the queue.
    private static void keepLeaving(AccessFacade access, Delete delete) {
        do {
            LockSupport.parkNanos(RETRY_NANOS);
        } while (!tryLeave(access, delete));
    }

    /// Returns false if another attempt may succeed.
    private static boolean tryLeave(AccessFacade access, Delete delete) {
        try {
            var _ = access.store().delete(delete);
            return true;
        } catch (ConcordException e) {
            return !e.isTransient() || access.handler().hasEnded();
        }
    }
}
