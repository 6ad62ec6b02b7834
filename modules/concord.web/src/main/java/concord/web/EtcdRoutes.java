package concord.web;

import concord.core.Concord;
import concord.json.JsonOutput;
import concord.web.EtcdProvider.Account;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Route;
import java.util.List;
import java.util.Optional;

/// Says whether the member serves etcd's API, and lists the users of that API.
final class EtcdRoutes {

    private final Optional<EtcdProvider> etcd = EtcdProvider.linked();
    private final boolean isServed;

    EtcdRoutes(Concord concord) {
        this.isServed = etcd.filter(it -> it.isEnabled(concord.settings())).isPresent();
    }

    List<Route> routes() {
        return List.of(Route.get("/etcd", this::about), Route.get("/etcd/users", this::users));
    }

    private Answer about(Exchange exchange) {
        return Answer.ok(data -> data.flag("served", isServed));
    }

    private Answer users(Exchange exchange) {
        List<Account> users = etcd.map(it -> it.users(exchange.access())).orElse(List.of());
        return Answer.ok(data -> data.objects("users", users, EtcdRoutes::write));
    }

    private static void write(JsonOutput json, Account user) {
        json.text("name", user.name());
        json.texts("roles", user.roles());
    }
}
