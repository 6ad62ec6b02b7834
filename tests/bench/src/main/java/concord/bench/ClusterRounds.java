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
        var sites = new ArrayList<Site>();
        try {
            for (var kind : options.sites()) {
                System.out.println("warming up " + kind);
                sites.add(
                        kind.start(
                                options,
                                Files.createDirectory(directory.resolve(kind.toString()))));
                // Of etcd's processes only the client has a JIT compiler.
                settle(sites.getLast(), options.settle().dividedBy(kind == Site.Kind.ETCD ? 5 : 1));
            }
            for (int round = 0; round < options.rounds(); round++) {
                for (var load : options.loads()) {
                    for (var operation : options.operations()) {
                        for (var site : round % 2 == 0 ? sites : sites.reversed()) {
                            measure(site, operation, load, results);
                        }
                    }
                }
            }
        } finally {
            sites.forEach(Site::close);
        }
        Scratch.delete(directory);
        var table = new Table(options.sites().stream().map(Site.Kind::toString).toList(), results);
        for (var operation : options.operations()) {
            options.loads().forEach(load -> table.print(operation.name() + "/" + load.name()));
        }
    }

    /// Fills a cluster and loads it while its JVMs compile, which takes a minute on two cores.
    private void settle(Site site, Duration time) throws InterruptedException {
        var clients = at(site, Operation.Place.LEADER);
        clients.ask("fill " + options.keys());
        warm(clients, "get@leader", "vt:64", time.dividedBy(5));
        warm(clients, "put@leader", "vt:64", time.minus(time.dividedBy(5)));
    }

    private void warm(Child clients, String operation, String load, Duration time) {
        clients.ask(
                "warm %s %s %d %s"
                        .formatted(operation, load, options.keys(), time.toMillis() / 1e3));
    }

    private void measure(Site site, Operation operation, Load load, List<Result> results)
            throws InterruptedException {
        if (options.members() == 1 && operation.place() == Operation.Place.FOLLOWER) {
            return;
        }
        for (int tries = 1; ; tries++) {
            try {
                results.add(measure(site, operation, load));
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

    private Result measure(Site site, Operation operation, Load load) throws InterruptedException {
        var clients = at(site, operation.place());
        warm(clients, operation.name(), load.name(), options.warmup());
        var before = site.cpu();
        var line = clients.ask("measure " + options.measured().toMillis() / 1e3);
        var cpu = site.cpu().minus(before);
        if (clients != at(site, operation.place())) {
            throw new Child.Refused("another leader after " + line);
        }
        var result = Result.parse(line).cpu(cpu);
        return switch (operation.kind()) {
            case PUT -> result.verified(Integer.parseInt(clients.ask("verify")));
            // Every response was checked.
            case GET -> result.verified(Math.toIntExact(result.calls()));
        };
    }

    private static Child at(Site site, Operation.Place place) throws InterruptedException {
        return Await.present("a " + place, () -> site.at(place));
    }
}
