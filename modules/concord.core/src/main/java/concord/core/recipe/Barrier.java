package concord.core.recipe;

import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Page;
import concord.core.Put;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.Written;
import concord.core.hold.Layout;
import concord.core.hold.Mirror;
import concord.core.value.StoredValue;
import java.time.Duration;
import java.util.List;

/// A distributed barrier that blocks processes until a given number of them have arrived. It is
/// single-use: once it has opened, later arrivals pass immediately. Use a new name for each round.
///
/// ```java
/// Barrier loaded = new Barrier(store, "import-17", 3, Duration.ofSeconds(30));
/// if (loaded.await(Duration.ofMinutes(10))) {
///     System.out.println("all three have arrived");
/// }
/// ```
///
/// It is thread-safe. Each waiting call counts as one party, also within one process.
///
/// The key `barriers/NAME/open` records the opening, and never expires. Any party may delete it
/// once its own `await` has returned true: the parties that have arrived by then still pass.
public final class Barrier {

    private final RecipeStore store;
    private final String name;
    private final String prefix;
    private final String opened;
    private final int parties;
    private final Duration ttl;

    /// Creates a handle to the named barrier.
    ///
    /// @param name the name; its keys are stored under `barriers/NAME/`
    /// @param parties the number of processes that opens it; must be the same in every process
    /// @param ttl how long a process that died while waiting is still counted
    /// @throws ConcordException.InvalidRequest if `parties` is less than 1
    public Barrier(Store store, String name, int parties, Duration ttl) {
        if (parties < 1) {
            throw new ConcordException.InvalidRequest(
                    "parties is " + parties + "; it must be at least 1");
        }
        this.store = RecipeRuntime.of(store);
        this.name = name;
        this.prefix = "barriers/" + name + "/";
        this.opened = prefix + "open";
        this.parties = parties;
        this.ttl = ttl;
    }

    /// Waits up to the given timeout for the other parties. Once it has arrived, it waits through
    /// outages.
    ///
    /// @return false on timeout, after which this process is not counted
    /// @throws ConcordException as [Lock#acquire] does
    public boolean await(Duration timeout) {
        Deadline time = Deadline.of(store.background(), timeout);
        Parties others = null;
        // Every attempt puts the same key. The lease of an earlier attempt may survive an outage,
        // and a second key would count this party twice.
        Key own = null;
        do {
            KeptLease lease = null;
            try {
                lease = KeptLease.grant(store, time.lenient(store), ttl);
                own = own != null ? own : Key.of(prefix + lease.id());
                Written arrival =
                        time.lenient(store)
                                .put(own.toString(), StoredValue.NULL, Lifetime.lease(lease.id()));
                others = others != null ? others : new Parties(arrival.revision());
                if (awaitOpen(own, others, time)) {
                    return true;
                }
            } catch (ConcordException.NotFound e) {
                time.pause(); // this process was paused for longer than the TTL
            } catch (ConcordException e) {
                if (others == null) {
                    throw Deadline.failed(
                            "this party has not arrived at the barrier '" + name + "'", e);
                }
                time.pauseOrThrow(store, e);
            } finally {
                if (lease != null) {
                    lease.close(Deadline.LEAVE, () -> {});
                }
            }
        } while (!time.isOver());
        return false;
    }

    /// Waits until the barrier is open.
    ///
    /// @return false on timeout, or if this party has lost its key
    private boolean awaitOpen(Key own, Parties others, Deadline time) {
        try {
            do {
                others.step(time.lenient(store), Duration.ofNanos(time.leftNanos()));
                if (others.hasBeenOpen || tryOpen(time.lenient(store), others.keys)) {
                    return true;
                }
            } while (others.keys.contains(own) && !(time.isOver() && others.hasCopy()));
            return false;
        } finally {
            others.discard();
        }
    }

    /// Opens the barrier if enough parties have arrived.
    ///
    /// @return whether the barrier is open
    private boolean tryOpen(Store view, List<Key> keys) {
        if (keys.contains(Key.of(opened))) {
            return true;
        }
        if (keys.size() < parties) {
            return false;
        }
        // The condition fails only if another party has opened the barrier.
        var _ = view.put(Put.of(opened, Value.of(parties)).when(Condition.ABSENT));
        return true;
    }

    /// Lists the keys after each change, and sees every change since a party's arrival. A list is
    /// not enough, because a faster party can open the barrier, pass and delete the key between two
    /// lists.
    ///
    /// Only the thread of that party uses it.
    private final class Parties extends Mirror<Store> {

        List<Key> keys = List.of();
        boolean hasBeenOpen;
        private long listed;

        Parties(long arrival) {
            super(store.background()::nanoTime);
            startAfter(arrival);
            discard();
        }

        @Override
        protected long read(Store view) {
            Page page = view.list(Range.prefix(prefix).withoutValues().limit(Integer.MAX_VALUE));
            keys =
                    page.entries().stream()
                            .filter(entry -> Layout.belongsTo(prefix, entry))
                            .map(Entry::key)
                            .toList();
            listed = page.revision();
            return passed() == NONE ? listed : passed();
        }

        @Override
        protected Watcher watch(Store view, long from) {
            return view.watch(Watch.prefix(prefix).from(from));
        }

        @Override
        protected void apply(Changes next) {
            hasBeenOpen |= next.changes().stream().anyMatch(it -> it.key().equals(Key.of(opened)));
            if (next.revision() > listed) {
                discard();
            }
        }
    }
}
