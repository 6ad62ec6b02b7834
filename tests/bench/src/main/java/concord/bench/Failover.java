package concord.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Measures how long writes stall when the leader is killed, and when it transfers leadership.
///
/// Writers put through a surviving member and retry failures. A stall ends with the first
/// acknowledgement of a put that began after the old leader was gone.
record Failover(Options options) {
    private static final String LIGHT = "background %d 5";

    void run() throws Exception {
        var directory = Scratch.directory(options, "failover");
        try (var deployment = new ConcordDeployment(options, directory)) {
            deployment.member(deployment.leader()).ask("fill " + options.keys());
            kills(deployment);
            transfers(deployment);
        }
        Scratch.delete(directory);
    }

    private void kills(ConcordDeployment deployment) throws InterruptedException {
        var times = new ArrayList<Double>();
        var returns = new ArrayList<Double>();
        for (int i = 1; i <= options.times(); i++) {
            var leader = deployment.leader();
            var survivor = deployment.member(other(deployment, i, leader));
            survivor.ask(LIGHT.formatted(options.writers()));
            Thread.sleep(options.warmup());
            long killed = Micros.now();
            deployment.member(leader).kill();
            long acknowledged = Long.parseLong(survivor.ask("next " + Micros.now()));
            times.add((acknowledged - killed) / 1e3);
            var successor = deployment.leader();
            long started = Micros.now();
            deployment.restart(leader);
            deployment.awaitCaughtUp(leader);
            returns.add((Micros.now() - started) / 1e3);
            survivor.ask("still");
            System.out.printf(
                    Locale.ROOT,
                    "kill %d: %s, now %s leads; next write after %.0f ms; back after %.0f ms%n",
                    i,
                    leader,
                    successor,
                    times.getLast(),
                    returns.getLast());
        }
        print("kill", times);
        print("return", returns);
    }

    private void transfers(ConcordDeployment deployment) throws InterruptedException {
        var times = new ArrayList<Double>();
        var silences = new ArrayList<Double>();
        for (int i = 1; i <= options.times(); i++) {
            var leader = deployment.leader();
            var next = other(deployment, i, leader);
            var observer = deployment.member(other(deployment, i, leader, next));
            observer.ask(LIGHT.formatted(options.writers()));
            Thread.sleep(options.warmup());
            var called = deployment.member(leader).ask("transfer " + next).split(" ", -1);
            long start = Long.parseLong(called[0]);
            long acknowledged = Long.parseLong(observer.ask("next " + called[1]));
            times.add((acknowledged - start) / 1e3);
            silences.add(
                    Long.parseLong(observer.ask("silence %d %d".formatted(start, acknowledged)))
                            / 1e3);
            observer.ask("still");
            System.out.printf(
                    Locale.ROOT,
                    "transfer %d: %s to %s, %s leads; next write after %.0f ms; longest silence"
                            + " %.0f ms%n",
                    i,
                    leader,
                    next,
                    deployment.leader(),
                    times.getLast(),
                    silences.getLast());
        }
        print("transfer", times);
        print("silence", silences);
    }

    /// Picks a different member each turn.
    private static String other(ConcordDeployment deployment, int turn, String... names) {
        var others = deployment.others(names);
        return others.get(turn % others.size());
    }

    private static void print(String what, List<Double> millis) {
        var values = millis.stream().mapToDouble(Double::doubleValue).toArray();
        System.out.printf(
                Locale.ROOT,
                "event=%s times=%d median_ms=%.0f worst_ms=%.0f%n",
                what,
                values.length,
                Table.median(values),
                millis.stream().mapToDouble(Double::doubleValue).max().orElse(0));
    }
}
