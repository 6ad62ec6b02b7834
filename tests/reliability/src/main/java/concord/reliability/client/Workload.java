package concord.reliability.client;

import concord.reliability.check.Recording;
import concord.reliability.check.Tenures.Tenure;
import concord.reliability.client.Caller.Habit;
import concord.reliability.client.HolderClient.Recipe;
import concord.reliability.world.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGenerator.SplittableGenerator;

/// All clients of a period. Members that come and go share as many as two fixed members have.
public final class Workload {

    /// Follows the period's prefix in all keys with a TTL.
    public static final String TTL_KEYS = "ttl/";

    private static final int CALLERS_PER_MEMBER = 3;
    private static final int WATCHES = 3;

    /// Additional watches, and additional callers per member, on the etcd port.
    private static final int ETCD_CLIENTS = 2;

    private final Recording recording;
    private final List<Caller> callers = new ArrayList<>();
    private final List<WatchClient> watches = new ArrayList<>();

    /// All clients but the watches.
    private final List<Client> writers = new ArrayList<>();

    /// Starts the clients.
    ///
    /// @param prefix the common key prefix
    /// @param from the start revision of the watches
    /// @param etcd whether the members have an etcd port
    public Workload(
            String prefix,
            long from,
            boolean etcd,
            Targets targets,
            Recording recording,
            Tally tally,
            SplittableGenerator random) {
        this.recording = recording;
        List<Machine> machines =
                targets.comeAndGo()
                        ? List.of(targets.any(random), targets.any(random))
                        : targets.all();
        long begin = System.nanoTime();
        int additional = etcd ? ETCD_CLIENTS : 0;
        for (int i = 0; i < WATCHES + additional; i++) {
            Protocol protocol = i < WATCHES ? Protocol.AGENT : Protocol.ETCD;
            watches.add(
                    new WatchClient(
                            protocol.label("w" + i),
                            protocol,
                            prefix,
                            from,
                            targets,
                            recording,
                            tally,
                            random.split()));
        }
        for (Machine machine : machines) {
            for (int i = 0; i < CALLERS_PER_MEMBER + additional; i++) {
                Protocol protocol = i < CALLERS_PER_MEMBER ? Protocol.AGENT : Protocol.ETCD;
                int number = writers.size();
                String name = (protocol == Protocol.ETCD ? EtcdMessages.RAW : "c") + number;
                var link = new ReconnectingLink(number, protocol, targets, machine);
                boolean isSticky = i == 0 || i == CALLERS_PER_MEMBER;
                Habit habit =
                        targets.comeAndGo()
                                ? Habit.ROAMS
                                : isSticky ? Habit.STAYS : Habit.FAILS_OVER;
                RandomGenerator own = random.split();
                Mix mix = new Mix(prefix, name, own, begin);
                callers.add(new Caller(link, habit, mix, recording, tally, own));
                writers.add(callers.getLast());
            }
            int number = writers.size();
            var link = new ReconnectingLink(number, Protocol.AGENT, targets, machine);
            writers.add(
                    new ExpiryClient("t" + number, prefix, link, recording, tally, random.split()));
        }
        for (Recipe recipe : Recipe.values()) {
            for (int i = 0; i < Math.max(2, machines.size()); i++) {
                Machine machine = machines.get(i % machines.size());
                RandomGenerator own = random.split();
                Supplier<Machine> place = () -> targets.comeAndGo() ? targets.any(own) : machine;
                writers.add(new HolderClient(recipe, prefix, place, recording, tally, own));
            }
        }
        watches.forEach(Client::start);
        writers.forEach(Client::start);
    }

    /// Whether every caller has had a write acknowledged.
    public boolean haveAllWritten() {
        return callers.stream().allMatch(Caller::hasWritten);
    }

    /// Whether every lock and election was granted after this [Recording#now].
    public boolean wereAllGrantedAfter(long time) {
        return recording.tenures().stream()
                        .filter(tenure -> tenure.firstAnswer() > time)
                        .map(Tenure::name)
                        .distinct()
                        .count()
                == Recipe.values().length;
    }

    /// Stops all clients but the watches, and waits for their current calls.
    public void stopWriting() {
        writers.forEach(Client::stop);
        writers.forEach(Client::join);
    }

    /// Whether every watch has reached this revision, or has ended as compacted.
    public boolean haveWatched(long revision) {
        return watches.stream().allMatch(watch -> watch.isDoneWith(revision));
    }

    /// Stops the watches, which adds them to the recording.
    public void stopWatching() {
        watches.forEach(Client::stop);
        watches.forEach(Client::join);
    }
}
