package concord.simulation.world;

import concord.simulation.Bound;
import concord.simulation.check.Leftovers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Requires things in one process to end in time: during the faults, after its last calls, and
/// after its member has closed.
final class Endings {

    private static final long WATCH_LIMIT = 500 * World.MILLI;

    /// Longer than the timeout of a vote.
    private static final long STREAM_LIMIT = 4_000 * World.MILLI;

    private static final long CLOSE_LIMIT = 10_000 * World.MILLI;

    /// The threads of the recipes end after an idle minute.
    private static final long IDLE_LIMIT = 130_000 * World.MILLI;

    final Leftovers leftovers;

    private final Instance instance;
    private final World world;
    private final Map<String, Long> watchesSince = new HashMap<>();
    private final Map<String, Long> streamsSince = new HashMap<>();

    /// What has been there at each look since the last calls; null before the first.
    private @Nullable List<String> remaining;

    Endings(Instance instance) {
        this.instance = instance;
        this.world = instance.host.world;
        this.leftovers = new Leftovers(instance.process);
    }

    /// Called periodically.
    void check() {
        boolean runs = !instance.process.isPaused() && World.now() > world.nemesis.lastStallEnd();
        requireEnd(runs ? leftovers.ofHolders() : List.of(), watchesSince, WATCH_LIMIT);
        boolean isWell = instance.stalls.isWellSince(World.now());
        requireEnd(
                isWell ? leftovers.ofRoles(instance.leads()) : List.of(),
                streamsSince,
                STREAM_LIMIT);
    }

    private void requireEnd(List<String> left, Map<String, Long> since, long limitNanos) {
        since.keySet().retainAll(left);
        for (String thing : left) {
            if (World.now() - since.computeIfAbsent(thing, _ -> World.now()) > limitNanos) {
                world.timeline.fail(instance.host + " does not end " + thing);
            }
        }
    }

    /// What has never been gone since the last calls. The member goes on making calls of its own.
    List<String> remaining() {
        List<String> left = new ArrayList<>(leftovers.ofCalls(world.sizes.of(Bound.QUEUE_SLOTS)));
        left.addAll(leftovers.ofRoles(instance.leads()));
        if (remaining != null) {
            left.retainAll(remaining);
        }
        remaining = left;
        return left;
    }

    /// Keeps the process alive until nothing of its closed member is left.
    void awaitClosed() {
        long closed = World.now();
        boolean isIdle = world.isOver && remaining != null;
        for (long pause = 1; !world.fork.hasBegun(); pause = Math.min(2 * pause, 1_000)) {
            List<String> left = new ArrayList<>(leftovers.ofMember(isIdle));
            if (world.network.isUsedBy(instance.process)) {
                left.add("a socket");
            }
            if (left.isEmpty()) {
                return;
            }
            if (World.now() - Math.max(closed, world.nemesis.lastFaultEnd())
                    > (isIdle ? IDLE_LIMIT : CLOSE_LIMIT)) {
                world.timeline.fail("a closed member leaves " + left + instance.stacks());
            }
            World.sleep(pause);
        }
    }
}
