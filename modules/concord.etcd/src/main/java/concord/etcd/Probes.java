package concord.etcd;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Route;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/// etcd's version and health pages. They need no credentials.
record Probes(Node node, Announcer announcer) {

    Stream<Route> routes() {
        var version =
                MessageJson.object()
                        .put("etcdserver", Node.ETCD_VERSION)
                        .put("etcdcluster", "3.5.0");
        return Stream.of(
                Route.page("/version", exchange -> Gateway.json(version)),
                Route.page("/health", this::health, "serializable", "exclude"),
                Route.page(
                        "/livez",
                        exchange -> text(problem(Consistency.EVENTUAL)),
                        "verbose",
                        "exclude"),
                Route.page(
                        "/readyz",
                        exchange -> text(problem(Consistency.STRONG)),
                        "verbose",
                        "exclude"));
    }

    private Answer health(Exchange exchange) {
        boolean isLocal = exchange.query().text("serializable").orElse("").equals("true");
        Optional<String> problem = problem(isLocal ? Consistency.EVENTUAL : Consistency.STRONG);
        var body =
                MessageJson.object()
                        .put("health", String.valueOf(problem.isEmpty()))
                        .put("reason", problem.orElse(""));
        return Gateway.json(body).withStatus(problem.isEmpty() ? 200 : 503);
    }

    private static Answer text(Optional<String> problem) {
        return Answer.text(
                        "text/plain; charset=utf-8",
                        StandardCharsets.UTF_8.encode(problem.orElse("ok") + "\n"))
                .withStatus(problem.isEmpty() ? 200 : 503);
    }

    /// The reason that a read at this level fails, if it does.
    private Optional<String> problem(Consistency level) {
        try {
            if (level == Consistency.STRONG) {
                if (!node.hasLeader()) {
                    return Optional.of("RAFT NO LEADER");
                }
                announcer.await();
            }
            node.revision(level);
            return Optional.empty();
        } catch (ConcordException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
