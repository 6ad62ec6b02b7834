package concord.raft.discovery;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.spi.MemberDiscovery;
import concord.core.spi.Surroundings;
import concord.raft.cluster.Endpoint;
import concord.raft.life.Late;
import concord.raft.life.Timing;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Polls an application's [MemberDiscovery] on a thread of its own, so that a slow registry holds
/// up nothing else.
public final class CustomDiscovery implements Discovery {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(3);

    /// A result older than this counts as a failure, because the next lookup must be hanging.
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// The successful lookups in a row after which the result is trusted. After an outage of the
    /// registry, the running members need time to renew their entries.
    private static final int SETTLED_STREAK = 3;

    /// @param streak the number of successful lookups in a row, up to [#SETTLED_STREAK]
    private record Lookup(Set<Endpoint> endpoints, int streak, long nanos) {
        static final Lookup FAILED = new Lookup(Set.of(), 0, 0);
    }

    private final MemberDiscovery source;
    private final Settings settings;
    private final Endpoint self;
    private final System.Logger log;
    private final LongSupplier clock;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch lookedUp = new CountDownLatch(1);
    private final Late<Thread> thread = new Late<>();
    private volatile Lookup last = Lookup.FAILED;
    private boolean isFailing;

    /// Starts to register this member and to look up the others.
    public static CustomDiscovery start(
            MemberDiscovery source, Settings settings, Endpoint self, System.Logger log) {
        return start(source, settings, self, log, INTERVAL, Surroundings.REAL::nanoTime);
    }

    static CustomDiscovery start(
            MemberDiscovery source,
            Settings settings,
            Endpoint self,
            System.Logger log,
            Duration interval,
            LongSupplier clock) {
        var discovery = new CustomDiscovery(source, settings, self, log, clock);
        discovery.thread.set(
                Thread.ofPlatform()
                        .daemon()
                        .name("concord-discovery")
                        .start(() -> discovery.run(interval)));
        return discovery;
    }

    private CustomDiscovery(
            MemberDiscovery source,
            Settings settings,
            Endpoint self,
            System.Logger log,
            LongSupplier clock) {
        this.clock = clock;
        this.source = source;
        this.settings = settings;
        this.self = self;
        this.log = log;
    }

    /// Loads the service from the module path or class path.
    ///
    /// @throws ConcordException.OpenFailed unless there is exactly one
    public static MemberDiscovery load() {
        List<ServiceLoader.Provider<MemberDiscovery>> found =
                ServiceLoader.load(MemberDiscovery.class).stream().toList();
        if (found.size() != 1) {
            throw new ConcordException.OpenFailed(
                    "cluster.discovery is custom, but there are "
                            + found.size()
                            + " services of concord.core.spi.MemberDiscovery; provide exactly one,"
                            + " pass one to Concord.open, or define it as a Spring bean");
        }
        return found.getFirst().get();
    }

    /// Looks the instances up once, without registering this one.
    public static List<Endpoint> find(MemberDiscovery source) throws Exception {
        return source.addresses().stream().map(it -> Endpoint.parse("the lookup", it)).toList();
    }

    private void run(Duration interval) {
        try {
            while (!lookUpAndWait(interval)) {
                // until it is closed
            }
            source.unregister();
        } catch (Throwable e) {
            log.log(Level.WARNING, "custom discovery cannot unregister this member: " + e);
        }
    }

    /// @return whether it is closed
    private boolean lookUpAndWait(Duration interval) {
        try {
            last = lookUp();
            lookedUp.countDown();
            return closed.await(interval.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException | OutOfMemoryError fromApplication) {
            Timing.sleep(Timing.POLL);
            return closed.getCount() == 0;
        }
    }

    private Lookup lookUp() {
        long begun = clock.getAsLong();
        Set<Endpoint> found = new LinkedHashSet<>(List.of(self));
        try {
            source.register(
                    settings, self.toString()); // first: of two that start, one sees the other
            found.addAll(find(source));
        } catch (Throwable e) { // the entry of a running member must be renewed
            if (!isFailing) {
                log.log(Level.WARNING, "custom discovery failed and will be retried: " + e);
            }
            isFailing = true;
            return Lookup.FAILED;
        }
        if (isFailing) {
            log.log(Level.INFO, "custom discovery works again");
        }
        isFailing = false;
        return new Lookup(
                Collections.unmodifiableSet(found),
                Math.min(current().streak + 1, SETTLED_STREAK),
                begun);
    }

    private Lookup current() {
        Lookup now = last;
        return clock.getAsLong() - now.nanos < STALE_NANOS ? now : Lookup.FAILED;
    }

    @Override
    public Set<Endpoint> endpoints() {
        return current().endpoints;
    }

    @Override
    public Set<Endpoint> awaitEndpoints(Duration limit) {
        try {
            var _ = lookedUp.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return endpoints();
    }

    @Override
    public boolean isSettled() {
        return current().streak == SETTLED_STREAK;
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            thread.get().join(CLOSE_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the thread ends on its own
        }
    }
}
