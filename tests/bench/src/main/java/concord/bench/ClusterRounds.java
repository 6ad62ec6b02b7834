package concord.bench;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Alternates clusters and prints medians and ratios.
///
/// Each cluster is started, filled and warmed up once. It stays idle while another is measured.
record ClusterRounds(Options options) {

    /// A busy machine can cause an election, so a trial with a leader change is repeated. After
    /// this many tries it has no result. Both cases are reported.
    private static final int TRIES = 3;

    void run() throws Exception {
        var results = new ArrayList<Result>();
        var directory = Scratch.directory(options, "cluster");
        var deployments = new ArrayList<Deployment>();
        try {
            for (var kind : options.deployments()) {
                System.out.println("warming up " + kind);
                deployments.add(
                        kind.start(
                                options,
                                Files.createDirectory(directory.resolve(kind.toString()))));
                // Of etcd's processes only the client has a JIT compiler.
                settle(
                        deployments.getLast(),
                        options.settle().dividedBy(kind == Deployment.Kind.ETCD ? 5 : 1));
            }
            for (int round = 0; round < options.rounds(); round++) {
                for (var load : options.loads()) {
                    for (var operation : options.operations()) {
                        for (var deployment :
                                round % 2 == 0 ? deployments : deployments.reversed()) {
                            measure(deployment, operation, load, results);
                        }
                    }
                }
            }
        } finally {
            deployments.forEach(Deployment::close);
        }
        Scratch.delete(directory);
        var table =
                new Table(
                        options.deployments().stream().map(Deployment.Kind::toString).toList(),
                        results);
        for (var operation : options.operations()) {
            options.loads().forEach(load -> table.print(operation.name() + "/" + load.name()));
        }
    }

    /// Fills a cluster and loads it while its JVMs compile, which takes a minute on two cores.
    private void settle(Deployment deployment, Duration time) throws InterruptedException {
        var clients = at(deployment, Operation.Place.LEADER);
        clients.ask("fill " + options.keys());
        warm(clients, "get@leader", "vt:64", time.dividedBy(5));
        warm(clients, "put@leader", "vt:64", time.minus(time.dividedBy(5)));
    }

    private void warm(Child clients, String operation, String load, Duration time) {
        clients.ask(
                "warm %s %s %d %s"
                        .formatted(operation, load, options.keys(), time.toMillis() / 1e3));
    }

    private void measure(
            Deployment deployment, Operation operation, Load load, List<Result> results)
            throws InterruptedException {
        if (options.members() == 1 && operation.place() == Operation.Place.FOLLOWER) {
            return;
        }
        for (int tries = 1; ; tries++) {
            try {
                results.add(measure(deployment, operation, load));
                System.out.println(results.getLast().line());
                return;
            } catch (Child.Refused e) {
                System.out.println("no result: " + e.getMessage());
                if (tries == TRIES) {
                    return;
                }
            }
        }
    }

    private Result measure(Deployment deployment, Operation operation, Load load)
            throws InterruptedException {
        var clients = at(deployment, operation.place());
        warm(clients, operation.name(), load.name(), options.warmup());
        var before = deployment.cpu();
        var line = clients.ask("measure " + options.measured().toMillis() / 1e3);
        var cpu = deployment.cpu().minus(before);
        if (clients != at(deployment, operation.place())) {
            throw new Child.Refused("another leader after " + line);
        }
        var result = Result.parse(line).cpu(cpu);
        return switch (operation.kind()) {
            case PUT -> result.verified(Integer.parseInt(clients.ask("verify")));
            // Every response was checked.
            case GET -> result.verified(Math.toIntExact(result.calls()));
        };
    }

    private static Child at(Deployment deployment, Operation.Place place)
            throws InterruptedException {
        return Await.present("a " + place, () -> deployment.at(place));
    }
}
