package concord.testkit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Role;
import concord.core.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A test cluster of durable in-process members on local ports, with injectable network faults and
/// clock skew.
///
/// ```java
/// try (TestCluster cluster = TestCluster.of(3).start(directory)) {
///     cluster.awaitLeader().store().put("key", Value.of("value"));
///     cluster.crash("n1");
///     cluster.awaitLeader();
///     cluster.restart("n1");
/// }
/// ```
///
/// Members are named `n1`, `n2` and so on. The module `concord.raft` must be on the module path.
/// Closing the cluster closes its members.
///
/// Starting, stopping and the `await` methods block, and a wait that times out throws
/// [AssertionError]. A restarted member is a new [Concord], so ask for its store again.
public final class TestCluster implements AutoCloseable {

    private final TestClusterPlan plan;
    private final FaultyNetwork network = new FaultyNetwork();
    private final Clocks clocks = new Clocks();

    /// The addresses of all members, including stopped ones.
    @GuardedBy("running")
    private final Map<String, String> addresses = new TreeMap<>();

    @GuardedBy("running")
    private final Map<String, Concord> running = new TreeMap<>();

    /// Returns a builder for a cluster of the given size. Start it with [TestClusterPlan#start].
    public static TestClusterPlan of(int members) {
        return new TestClusterPlan(members);
    }

    TestCluster(TestClusterPlan plan) {
        this.plan = plan;
        List<Integer> ports = FreePorts.find(plan.members());
        for (int i = 0; i < ports.size(); i++) {
            addresses.put("n" + (i + 1), "127.0.0.1:" + ports.get(i));
        }
    }

    /// Opens all members concurrently, because a cluster forms only when all are present.
    void form() {
        try {
            openAll(ids());
        } catch (Throwable e) {
            close();
            throw e;
        }
    }

    private void openAll(List<String> ids) {
        Map<String, Throwable> failures = new TreeMap<>();
        String members = list(ids());
        each(
                ids,
                id -> {
                    try {
                        open(id, members);
                    } catch (Throwable e) {
                        synchronized (failures) {
                            failures.put(id, e);
                        }
                    }
                });
        if (!failures.isEmpty()) {
            AssertionError error = new AssertionError("members did not open: " + failures);
            failures.values().forEach(error::addSuppressed);
            throw error;
        }
    }

    private void open(String id, String members) {
        Concord member =
                Concord.open(
                        plan.settings(id, addressOf(id), members),
                        plan.observers(id),
                        clocks.surroundings(id, network.wire(id)));
        synchronized (running) {
            running.put(id, member);
        }
    }

    private String list(Collection<String> ids) {
        return ids.stream().map(id -> id + "@" + addressOf(id)).collect(Collectors.joining(","));
    }

    private static void each(Collection<String> ids, Consumer<String> action) {
        List<Thread> threads =
                ids.stream()
                        .map(id -> Thread.ofPlatform().name(id).start(() -> action.accept(id)))
                        .toList();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            threads.forEach(Thread::interrupt);
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while members open or close", e);
        }
    }

    /// Returns the sorted names of all members, including stopped ones.
    public List<String> ids() {
        synchronized (running) {
            return List.copyOf(addresses.keySet());
        }
    }

    /// Returns a member's Raft address as `host:port`.
    ///
    /// @throws IllegalArgumentException if there is no such member
    public String address(String id) {
        return addressOf(id);
    }

    private String addressOf(String id) {
        synchronized (running) {
            String address = addresses.get(id);
            if (address == null) {
                throw new IllegalArgumentException(id + " is not one of " + addresses.keySet());
            }
            return address;
        }
    }

    /// Returns a member's data directory.
    public Path directory(String id) {
        return plan.directory(id);
    }

    /// Returns a running member.
    ///
    /// @throws IllegalStateException if it is not running
    public Concord member(String id) {
        synchronized (running) {
            Concord member = running.get(id);
            if (member == null) {
                throw new IllegalStateException(
                        id + " is not running; running members: " + running.keySet());
            }
            return member;
        }
    }

    /// Returns the running members, sorted by name.
    public List<Concord> members() {
        synchronized (running) {
            return List.copyOf(running.values());
        }
    }

    /// Returns the network between the members.
    public FaultyNetwork network() {
        return network;
    }

    /// Returns the wall clocks of the members.
    public Clocks clocks() {
        return clocks;
    }

    /// Returns the member that claims leadership with the highest term. Under network faults, it
    /// may already have been deposed.
    public Optional<Concord> leader() {
        record Seen(Concord member, Status status) {}
        return members().stream()
                .map(member -> new Seen(member, member.status()))
                .filter(seen -> seen.status.role() == Role.LEADER && seen.status.ready())
                .max(Comparator.comparingLong(seen -> seen.status.term()))
                .map(Seen::member);
    }

    /// Waits up to [Await#PATIENCE] for a leader recognized by a majority of all members, counting
    /// stopped ones.
    public Concord awaitLeader() {
        return awaitLeader(Await.PATIENCE);
    }

    /// Waits up to the given timeout for a leader recognized by a majority of all members, counting
    /// stopped ones.
    ///
    /// @throws AssertionError on timeout
    public Concord awaitLeader(Duration patience) {
        List<Concord> found = new ArrayList<>();
        Await.until(
                () -> "a leader that a majority knows; " + statuses(),
                patience,
                () -> {
                    found.clear();
                    leader().filter(this::isKnown).ifPresent(found::add);
                    return !found.isEmpty();
                });
        return found.getFirst();
    }

    private boolean isKnown(Concord leader) {
        Status status = leader.status();
        long followers =
                members().stream()
                        .map(Concord::status)
                        .filter(other -> other.term() == status.term())
                        .filter(other -> other.leader().equals(Optional.of(status.node())))
                        .count();
        return followers > ids().size() / 2;
    }

    private String statuses() {
        return members().stream()
                .map(Concord::status)
                .map(status ->
                        status.node()
                                + " is "
                                + status.role()
                                + " of term "
                                + status.term()
                                + ", leader "
                                + status.leader().orElse("unknown")
                                + status.problem().map(problem -> ", " + problem).orElse(""))
                .collect(Collectors.joining("; "));
    }

    /// Waits until all running members have applied the leader's current commit index.
    public void awaitApplied() {
        long index = awaitLeader().status().commitIndex();
        Await.until(
                () -> "all apply " + index + "; " + statuses(),
                Await.PATIENCE,
                () ->
                        members().stream()
                                .allMatch(member -> member.status().appliedIndex() >= index));
    }

    /// Simulates a crash as the other members see it: drops all traffic to and from a member, then
    /// closes it. Unlike in a real crash, the member may still flush data to disk.
    public void crash(String id) {
        Concord member = takeOut(id);
        network.kill(id);
        try {
            member.close();
        } catch (ConcordException e) {
            // An unclean shutdown is expected in a crash.
        } finally {
            network.bury(id);
        }
    }

    /// Closes a member gracefully.
    public void stop(String id) {
        takeOut(id).close();
    }

    private Concord takeOut(String id) {
        Concord member = member(id);
        synchronized (running) {
            running.remove(id);
        }
        return member;
    }

    /// Assigns a new port to a stopped member. Members opened later have it in `cluster.members`;
    /// running members are not notified.
    ///
    /// @return the new address
    public String move(String id) {
        String address = "127.0.0.1:" + FreePorts.find(1).getFirst();
        place(id, address);
        return address;
    }

    /// Swaps the addresses of two stopped members.
    public void swap(String one, String other) {
        String address = addressOf(one);
        place(one, addressOf(other));
        place(other, address);
    }

    private void place(String id, String address) {
        synchronized (running) {
            if (running.containsKey(id)) {
                throw new IllegalStateException(id + " is running");
            }
            addresses.put(id, address);
        }
    }

    /// Reopens a stopped or crashed member with its data and address.
    ///
    /// @throws IllegalStateException if it is running
    public Concord restart(String id) {
        synchronized (running) {
            if (running.containsKey(id)) {
                throw new IllegalStateException(id + " is already running");
            }
        }
        open(id, list(ids()));
        return member(id);
    }

    /// Reopens all stopped members concurrently, as after an outage.
    public void restartAll() {
        openAll(ids().stream().filter(id -> !isRunning(id)).toList());
    }

    /// Returns whether a member is running.
    public boolean isRunning(String id) {
        synchronized (running) {
            return running.containsKey(id);
        }
    }

    /// Heals the network and closes all running members concurrently.
    @Override
    public void close() {
        network.heal();
        List<String> ids;
        synchronized (running) {
            ids = List.copyOf(running.keySet());
        }
        each(ids, this::stop);
    }
}
