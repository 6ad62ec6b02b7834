package concord.web;

import concord.core.Concord;
import concord.web.http.Authenticator;
import concord.web.http.Route;
import java.util.List;
import java.util.stream.Stream;

/// The route table of the HTTP API.
final class Api {

    private Api() {}

    /// All routes.
    static List<Route> routes(Concord concord) {
        return Stream.concat(openRoutes(concord), guardedRoutes(concord)).toList();
    }

    /// Routes that need no token.
    private static Stream<Route> openRoutes(Concord concord) {
        return Stream.of(
                        new HealthRoutes(concord).routes(),
                        new OpenApiRoutes().routes(),
                        new DocsRoutes().routes(),
                        ConsoleRoutes.linked(concord.settings()))
                .flatMap(List::stream);
    }

    /// Routes that need a token if `auth.enabled` is on.
    private static Stream<Route> guardedRoutes(Concord concord) {
        return Stream.of(
                        new KeyRoutes(concord).routes(),
                        new BulkRoutes(concord).routes(),
                        new ListRoutes(concord).routes(),
                        new TxnRoutes(concord).routes(),
                        new QueryRoutes(concord).routes(),
                        new IndexRoutes(concord).routes(),
                        new LeaseRoutes(concord).routes(),
                        new LockRoutes(concord).routes(),
                        new HoldRoutes(concord).routes(),
                        new WatchRoutes(concord).routes(),
                        new StatusRoutes(concord).routes(),
                        new OperatorRoutes(concord).routes(),
                        new ClusterRoutes(concord).routes(),
                        new IdentityRoutes(concord).routes(),
                        new TokenRoutes(concord).routes(),
                        new RoleRoutes(concord).routes(),
                        new EtcdRoutes(concord).routes(),
                        new AuditRoutes().routes(),
                        new BackupRoutes(concord).routes())
                .flatMap(List::stream)
                .map(route -> route.behind(Authenticator.byToken(concord)));
    }
}
