package concord.core.recipe;

import concord.core.ConcordException;
import concord.core.ObjectCodec;
import concord.core.Outcome;
import concord.core.Store;
import concord.core.Value;
import concord.core.WatchedMap;
import concord.core.hold.Group;
import java.io.IOException;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An instance of an application that uses every recipe that runs in the background, and that fails
/// at one place once a test tells it to.
final class FaultyInstance implements AutoCloseable {

    static final int PARTITIONS = 4;

    private static final Duration TTL = Duration.ofSeconds(3);

    /// Each thread of an instance inherits that instance, and so can be refused.
    private static final ThreadLocal<@Nullable FaultyInstance> OWNER =
            new InheritableThreadLocal<>() {
                @Override
                protected @Nullable FaultyInstance childValue(@Nullable FaultyInstance owner) {
                    if (owner != null) {
                        owner.at(Place.NEW_THREAD);
                    }
                    return owner;
                }
            };

    /// Where a recipe calls the application, or the system.
    enum Place {
        ON_WON,
        ON_LOST,
        LEADER_WORK,
        PARTITION_WORK,
        LOST_LOCK,
        MAP_LISTENER,
        MAP_CONVERSION,
        CONFIG_LISTENER,
        CONFIG_VIEW,
        OBSERVER,
        STORE,
        NEW_THREAD
    }

    enum Fault {
        UNCHECKED(IllegalStateException::new),
        CHECKED(IOException::new),
        INTERRUPTED(InterruptedException::new),
        LINKAGE(NoClassDefFoundError::new),
        NO_MEMORY(OutOfMemoryError::new),
        THROWABLE(Throwable::new),
        /// Blocks, and ignores interrupts.
        HANG(AssertionError::new);

        @SuppressWarnings("ImmutableEnumChecker") // each is a constructor
        private final Function<String, Throwable> thrown;

        Fault(Function<String, Throwable> thrown) {
            this.thrown = thrown;
        }
    }

    private record Failure(Place place, Fault fault, CompletableFuture<Boolean> ended) {}

    /// Work that runs and reacts to its interrupts. Only the leader's has no partition.
    record Work(String kind, int partition, long token) {}

    final Set<Work> working = ConcurrentHashMap.newKeySet();
    final AtomicInteger failures = new AtomicInteger();
    final CountDownLatch lostLock = new CountDownLatch(1);

    private final Store store;
    private final Candidacy candidacy;
    private final Assignment assignment;
    private final Registration registration;
    private final Lock.Held lock;
    private final WatchedMap<Integer> map;
    private final LiveConfig<String> config;
    private final boolean swallowsInterrupt;

    private volatile @Nullable Failure failure;
    private volatile boolean isCutOff;

    /// Starts it as a process of its own: with its own threads, timers and queues.
    static FaultyInstance start(Store member, String name, boolean swallowsInterrupt) {
        return CompletableFuture.supplyAsync(
                        () -> new FaultyInstance(member, name, swallowsInterrupt),
                        Thread.ofPlatform()::start)
                .join();
    }

    private FaultyInstance(Store member, String name, boolean swallowsInterrupt) {
        OWNER.set(this);
        this.swallowsInterrupt = swallowsInterrupt;
        store = Intercepted.store(member, (_, _) -> send());
        LockMonitor.of(store).add(observer());
        candidacy =
                store.election("boss", TTL)
                        .nominate(
                                name,
                                token -> {
                                    at(Place.ON_WON);
                                    working.add(new Work("callbacks", -1, token));
                                },
                                () -> {
                                    working.removeIf(it -> it.kind.equals("callbacks"));
                                    at(Place.ON_LOST);
                                });
        candidacy.whileLeader(token -> work(Place.LEADER_WORK, new Work("leader", -1, token)));
        assignment =
                store.partitions("relay", PARTITIONS, TTL)
                        .join(
                                name,
                                it ->
                                        work(
                                                Place.PARTITION_WORK,
                                                new Work("owner", it.number(), it.token())));
        registration = store.register("instances/" + name, "here", TTL);
        lock = store.lock(name, TTL).acquire(Duration.ofMinutes(1)).orElseThrow();
        lock.onLost(() -> at(Place.LOST_LOCK));
        lock.onLost(lostLock::countDown);
        map = store.objects(codec()).map("settings/", Integer.class).watched();
        map.onChange((_, _) -> at(Place.MAP_LISTENER));
        config =
                LiveConfig.follow(
                        store,
                        values -> {
                            at(Place.CONFIG_VIEW);
                            return values.properties().getOrDefault("level", "");
                        },
                        List.of("settings/"));
        config.subscribe(_ -> at(Place.CONFIG_LISTENER));
    }

    private void send() {
        if (isCutOff) {
            throw new ConcordException.Unavailable("the test has cut this instance off");
        }
        at(Place.STORE);
    }

    private void work(Place place, Work work) throws InterruptedException {
        at(place);
        working.add(work);
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            new CountDownLatch(swallowsInterrupt ? 1 : 0).await();
        } finally {
            working.remove(work);
        }
    }

    private ObjectCodec codec() {
        return new ObjectCodec() {
            @Override
            public byte[] write(Object object) {
                return Value.of(object).bytes();
            }

            @Override
            public Object read(byte[] json, Type type) {
                at(Place.MAP_CONVERSION);
                return Value.json(json).as(Integer.class);
            }
        };
    }

    private LockObserver observer() {
        return new LockObserver() {
            @Override
            public void attemptBegan(Group group) {
                at(Place.OBSERVER);
            }

            @Override
            public void attemptEnded(Group group, Outcome outcome, long waitedNanos) {
                at(Place.OBSERVER);
            }

            @Override
            public void holdEnded(Group group, boolean isLost, long heldNanos) {
                at(Place.OBSERVER);
            }
        };
    }

    private void at(Place place) {
        Failure now = failure;
        if (now != null && now.place == place) {
            failures.incrementAndGet();
            if (now.fault == Fault.HANG) {
                now.ended.join();
            } else {
                FaultyInstance.<RuntimeException>sneak(now.fault.thrown.apply("from the test"));
            }
        }
    }

    /// Throws as Kotlin does.
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void sneak(Throwable thrown) throws T {
        throw (T) thrown;
    }

    void fail(Place place, Fault fault) {
        failure = new Failure(place, fault, new CompletableFuture<>());
    }

    void recover() {
        Failure last = failure;
        failure = null;
        if (last != null) {
            last.ended.complete(true);
        }
    }

    void cutOff(boolean is) {
        isCutOff = is;
    }

    boolean saysWhy() {
        return candidacy.problem().isPresent() || assignment.problem().isPresent();
    }

    boolean hasCopiesOf(int level) {
        return map.get("level").equals(Optional.of(level)) && config.get().equals("" + level);
    }

    @Override
    public void close() {
        recover();
        cutOff(false);
        candidacy.close();
        assignment.close();
        registration.close();
        lock.close();
        map.close();
        config.close();
    }
}
