package concord.core.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Change;
import concord.core.Changes;
import concord.core.Key;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.hold.QueueCopy.Turn;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The [Mirror] of a queue, for the waiters of a recipe or a server. A lone waiter watches only its
/// predecessor, so that a release does not wake every process. Several share a watch on the queue.
///
/// One thread at a time advances it, and any thread may ask for a turn.
public final class QueueMirror extends Mirror<Store> {

    private final String prefix;
    private final UnleasedKeys unleasedKeys;

    @GuardedBy("this")
    private QueueCopy copy;

    /// The lone waiter and its predecessor; null while the whole queue is watched.
    private @Nullable Place lone;

    private @Nullable Key predecessor;

    /// Begins with a copy that is older than every place.
    public QueueMirror(String prefix, UnleasedKeys unleasedKeys, LongSupplier nanoTime) {
        super(nanoTime);
        this.prefix = prefix;
        this.unleasedKeys = unleasedKeys;
        this.copy = new QueueCopy(prefix);
    }

    /// Returns what the copy says about a place.
    public synchronized Turn turnOf(Place place) {
        return copy.turnOf(place);
    }

    /// Lists the queue, and leaves the copy alone. Any thread may call this.
    public QueueCopy list(Store view) {
        return QueueCopy.read(view, prefix, unleasedKeys);
    }

    /// Lists the queue, and follows it from there.
    QueueCopy restart(Store view) {
        discard();
        startAfter(read(view));
        synchronized (this) {
            return copy;
        }
    }

    /// Takes one step on behalf of a place that waits. After a failure the store may have lost its
    /// data, so the queue is listed again.
    ///
    /// @param isAlone whether no other waiter uses this mirror
    public void advance(Store view, Place own, boolean isAlone, Duration limit) {
        if (lone != null && !(isAlone && lone.equals(own))) {
            discard();
        } else if (isAlone && own.permits() == 1 && watcher().isEmpty()) {
            narrowTo(own);
        }
        try {
            step(view, limit);
        } catch (Throwable e) {
            discard();
            throw e;
        }
    }

    private synchronized void narrowTo(Place own) {
        if (copy.turnOf(own) == Turn.BLOCKED) {
            lone = own;
            predecessor = copy.predecessorOf(own);
        }
    }

    @Override
    protected long read(Store view) {
        QueueCopy listed = list(view);
        synchronized (this) {
            copy = listed;
            return listed.revision();
        }
    }

    @Override
    protected Watcher watch(Store view, long from) {
        Watch keys =
                predecessor == null
                        ? Watch.prefix(prefix)
                        : Watch.key(predecessor).only(Change.Type.DELETE, Change.Type.EXPIRE);
        return view.watch(keys.from(from));
    }

    @Override
    protected void apply(Changes changes) {
        if (predecessor != null) {
            discard(); // the copy has missed the changes of all other keys
            return;
        }
        synchronized (this) {
            copy.apply(changes);
        }
    }

    /// A predecessor that cannot expire may be abandoned, which only a list finds out.
    @Override
    protected boolean confirm(Store view) {
        return predecessor != null
                && view.get(predecessor).filter(it -> !Layout.neverExpires(it)).isPresent();
    }

    @Override
    public void discard() {
        lone = null;
        predecessor = null;
        synchronized (this) {
            copy = new QueueCopy(prefix);
        }
        super.discard();
    }
}
