package concord.core.recipe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Eventually;
import concord.core.Lease;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.FaultyInstance.Fault;
import concord.core.recipe.FaultyInstance.Place;
import concord.core.recipe.FaultyInstance.Work;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whatever the application throws, wherever it hangs, and with no thread to be had:
///
/// - a hold is kept only while its work can run, and work runs only while its hold is kept;
/// - each background task recovers, or gives up its holds and says so.
@Tag("long")
class FaultyApplicationTest {

    private static final Set<Place> OF_WORK =
            EnumSet.of(Place.ON_WON, Place.ON_LOST, Place.LEADER_WORK, Place.PARTITION_WORK);

    /// The cases spend their time waiting for TTLs and retries, so they all run at once.
    @Test
    void bothRulesHoldForEachFaultAtEachPlace() {
        long seed = Long.getLong("seed", 1);
        System.out.println("seed " + seed);
        var random = new SplittableRandom(seed);
        Queue<String> broken = new ConcurrentLinkedQueue<>();
        try (var threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            for (Place place : Place.values()) {
                for (Fault fault : faultsAt(place)) {
                    var trial = new Trial(place, fault, random.split());
                    threads.execute(() -> {
                        try {
                            trial.run();
                        } catch (Throwable e) {
                            broken.add(fault + " at " + place + ": " + e);
                        }
                    });
                }
            }
        }
        assertEquals("", String.join("\n", new TreeSet<>(broken)));
    }

    private static Set<Fault> faultsAt(Place place) {
        return switch (place) {
            case NEW_THREAD -> EnumSet.of(Fault.NO_MEMORY);
            case OBSERVER -> EnumSet.complementOf(EnumSet.of(Fault.HANG)); // it must not block
            default -> EnumSet.allOf(Fault.class);
        };
    }

    /// One faulty instance, and later a healthy one beside it. Only its own thread uses it.
    private static final class Trial {

        private final Place place;
        private final Fault fault;
        private final SplittableRandom random;
        private final Concord concord = Concord.inMemory();
        private final Store store = concord.store();
        private int level;

        Trial(Place place, Fault fault, SplittableRandom random) {
            this.place = place;
            this.fault = fault;
            this.random = random;
        }

        void run() throws InterruptedException {
            try (concord;
                    var faulty = FaultyInstance.start(store, "faulty", random.nextBoolean())) {
                await("the start", () -> eachHoldHasWork(faulty));

                faulty.fail(place, fault);
                store.put("settings/level", ++level);
                loseAllHolds(faulty);
                await("the fault", () -> faulty.failures.get() > 0);
                await("the news of the lost lock", () -> faulty.lostLock.getCount() == 0);
                if (fault == Fault.HANG) {
                    loseAllHolds(faulty);
                }
                if (OF_WORK.contains(place) || place == Place.NEW_THREAD) {
                    await("a problem()", () -> faulty.saysWhy() || failsAgain());
                }

                try (var healthy = FaultyInstance.start(store, "healthy", false)) {
                    await("work under each hold", () -> eachHoldHasWork(faulty, healthy));
                    faulty.recover();
                }
                store.put("settings/level", ++level);
                await("the return of the work", () -> eachHoldHasWork(faulty));
                await("current copies", () -> faulty.hasCopiesOf(level));
                await("the registration", () -> store.get("instances/faulty").isPresent());
                await("the end of the problem", () -> !faulty.saysWhy());
            }
        }

        /// A failure of `onLost` is reported for a few seconds only, which a busy test may miss.
        private boolean failsAgain() {
            if (place == Place.ON_LOST && fault != Fault.HANG) {
                store.deleteRange(Range.prefix("elections/"));
            }
            return false;
        }

        private void loseAllHolds(FaultyInstance instance) throws InterruptedException {
            Set<Work> before = Set.copyOf(instance.working);
            boolean isOutage = random.nextBoolean();
            if (isOutage) {
                instance.cutOff(true);
                await("the expiry of all leases", () -> store.leases().list().isEmpty());
            } else {
                store.leases().list().forEach(this::revoke);
            }
            await("the end of lost work", () -> Collections.disjoint(before, instance.working));
            instance.cutOff(false);
        }

        private void revoke(Lease lease) {
            try {
                store.leases().revoke(lease.id());
            } catch (ConcordException.NotFound e) {
                // its holder was faster
            }
        }

        /// Whether there is a leader, each partition has an owner, and exactly those work.
        private boolean eachHoldHasWork(FaultyInstance... instances) {
            Set<Work> due = new HashSet<>();
            store.list(Range.prefix("elections/")).entries().stream()
                    .mapToLong(Entry::createRevision)
                    .min()
                    .ifPresent(token -> {
                        due.add(new Work("callbacks", -1, token));
                        due.add(new Work("leader", -1, token));
                    });
            for (int i = 0; i < FaultyInstance.PARTITIONS; i++) {
                int number = i;
                store.get("partitions/relay/" + number)
                        .ifPresent(it -> due.add(new Work("owner", number, it.createRevision())));
            }
            Set<Work> done = new HashSet<>();
            Stream.of(instances).forEach(it -> done.addAll(it.working));
            return due.size() == 2 + FaultyInstance.PARTITIONS && due.equals(done);
        }

        private static void await(String what, BooleanSupplier condition)
                throws InterruptedException {
            for (long waited = 0; !condition.getAsBoolean(); waited += 100) {
                assertTrue(waited < Eventually.LIMIT.toMillis(), "waited in vain for " + what);
                Thread.sleep(100);
            }
        }
    }
}
