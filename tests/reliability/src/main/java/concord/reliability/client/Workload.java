package concord.reliability.client;

import concord.reliability.check.Recording;
import concord.reliability.check.Stream;
import concord.reliability.check.Tenures.Tenure;
import concord.reliability.client.HolderClient.Recipe;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGenerator.SplittableGenerator;

/// All clients of a period.
public final class Workload {

    private static final int CALLERS_PER_MEMBER = 3;
    private static final int FOLLOWERS = 3;

    /// Additional watches, and additional callers per member, on the etcd port.
    private static final int ETCD_CLIENTS = 2;

    private final List<Caller> callers = new ArrayList<>();
    private final List<ExpiryClient> mourners = new ArrayList<>();
    private final List<HolderClient> holders = new ArrayList<>();
    private final Recording recording;
    private final List<WatchClient> followers = new ArrayList<>();
    private final List<Thread> asking = new ArrayList<>();
    private final List<Thread> watching = new ArrayList<>();

    /// Starts the clients.
    ///
    /// @param prefix the common key prefix
    /// @param from the start revision of the watches
    /// @param etcd whether the members have an etcd port
    public Workload(
            String prefix,
            long from,
            boolean etcd,
            List<Machine> machines,
            Recording recording,
            Tally tally,
            SplittableGenerator random) {
        this.recording = recording;
        long begin = System.nanoTime();
        int additional = etcd ? ETCD_CLIENTS : 0;
        for (int i = 0; i < FOLLOWERS + additional; i++) {
            Protocol protocol = i < FOLLOWERS ? Protocol.AGENT : Protocol.ETCD;
            followers.add(
                    new WatchClient(
                            protocol.label("w" + i),
                            protocol,
                            prefix,
                            from,
                            machines,
                            tally,
                            random.split()));
        }
        for (Machine machine : machines) {
            for (int i = 0; i < CALLERS_PER_MEMBER + additional; i++) {
                Protocol protocol = i < CALLERS_PER_MEMBER ? Protocol.AGENT : Protocol.ETCD;
                String name = (protocol == Protocol.ETCD ? EtcdMessages.RAW : "c") + callers.size();
                RandomGenerator own = random.split();
                callers.add(
                        new Caller(
                                name,
                                new ReconnectingClient(protocol, machines, machine, own),
                                i == 0 || i == CALLERS_PER_MEMBER,
                                new Mix(prefix, name, own, begin),
                                recording,
                                tally,
                                own));
            }
            RandomGenerator own = random.split();
            ReconnectingClient line =
                    new ReconnectingClient(Protocol.AGENT, machines, machine, own);
            mourners.add(
                    new ExpiryClient("m" + mourners.size(), prefix, line, recording, tally, own));
        }
        for (Recipe recipe : Recipe.values()) {
            for (int i = 0; i < Math.max(2, machines.size()); i++) {
                Machine machine = machines.get(i % machines.size());
                holders.add(
                        new HolderClient(
                                recipe, prefix, machine, recording, tally, random.split()));
            }
        }
        holders.forEach(holder -> asking.add(Thread.startVirtualThread(holder)));
        followers.forEach(follower -> watching.add(Thread.startVirtualThread(follower)));
        callers.forEach(caller -> asking.add(Thread.startVirtualThread(caller)));
        mourners.forEach(mourner -> asking.add(Thread.startVirtualThread(mourner)));
    }

    /// Whether every caller has had a write acknowledged.
    public boolean isUnderWay() {
        return callers.stream().allMatch(Caller::hasWritten);
    }

    /// Whether every lock and election was granted after this [System#nanoTime].
    public boolean wereAllGrantedAfter(long time) {
        return recording.tenures().stream()
                        .filter(tenure -> tenure.firstAnswer() > time)
                        .map(Tenure::name)
                        .distinct()
                        .count()
                == Recipe.values().length;
    }

    /// Stops the callers and waits for their current calls.
    public void stopAsking() {
        callers.forEach(Caller::stop);
        mourners.forEach(ExpiryClient::stop);
        holders.forEach(HolderClient::stop);
        join(asking);
    }

    /// Whether every watch has reached this revision, or was told that it is too far behind.
    public boolean heard(long revision) {
        return followers.stream().allMatch(follower -> follower.isDoneWith(revision));
    }

    /// Stops the watches.
    ///
    /// @return the events they received, the compacted streams last
    public List<Stream> stopWatching() {
        followers.forEach(WatchClient::stop);
        join(watching);
        return followers.stream()
                .map(WatchClient::stream)
                .sorted(Comparator.comparing(Stream::isCompacted))
                .toList();
    }

    private static void join(List<Thread> threads) {
        try {
            for (Thread thread : threads) {
                if (!thread.join(Duration.ofMinutes(1))) {
                    throw new IllegalStateException("a client did not stop");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
