package concord.spring;

import static java.lang.System.Logger.Level.WARNING;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.ConcordException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import reactor.core.scheduler.Schedulers;

/// The writes to one cache that an event loop has asked for. They are made in batches by another
/// thread, and every later call of this instance for the same key waits for them.
///
/// No caller hears of a failure. So the key is evicted instead, for as long as an outage lasts and
/// its outdated entry may live.
final class DeferredWrites {

    /// Stands for all keys. The keys of entries are never empty.
    static final String ALL = "";

    private static final Duration RETRY = Duration.ofSeconds(1);

    /// A longer outage clears the cache, so that its evictions take no more memory.
    private static final int MOST_RETRIED = 10_000;

    private static final boolean HAS_REACTOR =
            ClassUtils.isPresent(
                    "reactor.core.scheduler.Schedulers", DeferredWrites.class.getClassLoader());

    private static final class Batch {
        /// The last write of each key. One of [#ALL] precedes the others.
        final Map<String, Runnable> writes = new HashMap<>();

        final Map<String, RuntimeException> failures = new ConcurrentHashMap<>();
        final CompletableFuture<Batch> done = new CompletableFuture<>();

        boolean touches(String key) {
            return key.equals(ALL)
                    ? !writes.isEmpty()
                    : writes.containsKey(key) || writes.containsKey(ALL);
        }
    }

    private final CacheEntries entries;
    private final String name;
    private final Duration ttl;

    /// The monitor also guards its writes.
    @GuardedBy("this")
    private Batch next = new Batch();

    @GuardedBy("this")
    private @Nullable Batch running;

    @GuardedBy("this")
    private long addedNanos;

    @GuardedBy("this")
    private boolean isClosed;

    DeferredWrites(CacheEntries entries, String name, Duration ttl) {
        this.entries = entries;
        this.name = name;
        this.ttl = ttl;
    }

    /// Whether this thread is one of Reactor or Netty. Libraries relocate Netty, so its class is
    /// known only by its simple name.
    static boolean isEventLoop() {
        return (HAS_REACTOR && Schedulers.isInNonBlockingThread())
                || Stream.<Class<?>>iterate(
                                Thread.currentThread().getClass(),
                                Objects::nonNull,
                                Class::getSuperclass)
                        .anyMatch(it -> it.getSimpleName().equals("FastThreadLocalThread"));
    }

    /// Adds a write, which replaces the earlier ones of its key that have not begun.
    synchronized void add(String key, Runnable write) {
        if (key.equals(ALL)) {
            next.writes.clear();
        }
        next.writes.put(key, write);
        addedNanos = System.nanoTime();
        if (running == null) {
            Batch first = takeNext();
            Thread.ofVirtual().name("concord-cache").start(() -> run(first));
        }
    }

    /// Waits for the next attempt at the writes of a key.
    ///
    /// @throws ConcordException if that fails, so that the entry may be outdated
    void await(String key) {
        Batch batch = lastWith(key);
        if (batch != null) {
            batch.done
                    .join()
                    .failures
                    .forEach((failed, failure) -> {
                        if (failed.equals(key) || failed.equals(ALL)) {
                            throw failure;
                        }
                    });
        }
    }

    /// Gives the writes one last attempt.
    void close() {
        synchronized (this) {
            isClosed = true;
        }
        Batch batch = lastWith(ALL);
        if (batch != null) {
            batch.done.join();
        }
    }

    private synchronized @Nullable Batch lastWith(String key) {
        return next.touches(key) ? next : running != null && running.touches(key) ? running : null;
    }

    private synchronized @Nullable Batch takeNext() {
        running = next.writes.isEmpty() ? null : next;
        next = new Batch();
        return running;
    }

    private void run(@Nullable Batch first) {
        for (Batch batch = first; batch != null; batch = takeNext()) {
            write(batch);
            boolean retries = !batch.failures.isEmpty() && retry(batch);
            batch.done.complete(batch);
            if (retries) {
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    private static void write(Batch batch) {
        if (batch.writes.containsKey(ALL)) {
            write(batch, ALL);
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            batch.writes.keySet().stream()
                    .filter(key -> !key.equals(ALL))
                    .forEach(key -> threads.execute(() -> write(batch, key)));
        }
    }

    private static void write(Batch batch, String key) {
        try {
            Objects.requireNonNull(batch.writes.get(key)).run();
        } catch (RuntimeException e) {
            batch.failures.put(key, e);
        } catch (Throwable e) {
            batch.failures.put(
                    key, new ConcordException.Internal("a write of the cache failed", e));
        }
    }

    /// Adds the evictions for the failures of a batch, unless they cannot or need not succeed.
    private boolean retry(Batch batch) {
        RuntimeException failure = batch.failures.values().iterator().next();
        boolean mayPass =
                batch.failures.values().stream()
                        .anyMatch(it -> it instanceof ConcordException e && e.isTransient());
        if (mayPass && evictLater(batch.failures.keySet())) {
            return true;
        }
        System.getLogger("concord")
                .log(
                        WARNING,
                        "The cache {0} has given up a write for an event loop, so an entry may be"
                                + " outdated until its TTL ends: {1}",
                        name,
                        failure);
        return false;
    }

    private synchronized boolean evictLater(Set<String> keys) {
        if (isClosed || Duration.ofNanos(System.nanoTime() - addedNanos).compareTo(ttl) > 0) {
            return false;
        }
        for (String key : keys.size() > MOST_RETRIED ? Set.of(ALL) : keys) {
            next.writes.putIfAbsent(
                    key, key.equals(ALL) ? entries::clear : () -> entries.evict(key));
        }
        return true;
    }
}
