package concord.web;

import static concord.web.RequestResolver.CONSISTENCY;
import static concord.web.RequestResolver.TIMEOUT;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.hold.Caller;
import concord.core.hold.Group;
import concord.core.hold.Heartbeat;
import concord.core.hold.Hold;
import concord.core.hold.Holder;
import concord.core.hold.Holds;
import concord.core.hold.Layout;
import concord.core.hold.Share;
import concord.core.hold.Share.Owned;
import concord.core.hold.WaitingRoom;
import concord.core.request.RequestParts;
import concord.json.JsonFields;
import concord.json.JsonOutput;
import concord.json.JsonSlice;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Queues;
import concord.web.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/// Locks, elections and partitions.
final class LockRoutes {

    private static final String LOCK = "/locks/{name...}";
    private static final String ELECTION = "/elections/{name...}";
    private static final String VALID_FOR = "valid_for_ms";

    private final RequestResolver resolver;
    private final WaitingRoom room;

    LockRoutes(Concord concord) {
        this.resolver = new RequestResolver(concord);
        this.room = Queues.room(concord.settings());
    }

    List<Route> routes() {
        return List.of(
                Route.post(LOCK, it -> acquire(it, Layout.LOCK), TIMEOUT),
                Route.get(LOCK, it -> holder(it, Layout.LOCK), CONSISTENCY, TIMEOUT),
                Route.post(ELECTION, it -> acquire(it, Layout.ELECTION), TIMEOUT),
                Route.get(ELECTION, it -> holder(it, Layout.ELECTION), CONSISTENCY, TIMEOUT),
                Route.post("/holds/renew", this::renew, TIMEOUT),
                Route.post("/holds/release", this::release, TIMEOUT),
                Route.post("/partitions/{name}/heartbeat", this::heartbeat, TIMEOUT));
    }

    private Answer acquire(Exchange exchange, Layout kind) {
        JsonFields body = resolver.json(exchange, "{\"ttl\": seconds, \"wait\": seconds}");
        if (!body.has("ttl")) {
            throw new ConcordException.InvalidRequest(
                    "the body has no field 'ttl', which an acquire needs; to renew or release,"
                            + " call /holds/renew or /holds/release");
        }
        body.only(Set.of("ttl", "wait", "holder", "id"));
        UUID id = body.given("id").map(it -> Caller.id(it.text())).orElseGet(UUID::randomUUID);
        Caller caller = caller(id, body);
        Duration wait = Duration.ofSeconds(body.given("wait").map(LockRoutes::small).orElse(0));
        String queue = queue(exchange, kind);
        exchange.releaseBody();
        WaitingRoom.Grant grant =
                room.acquire(resolver.store(exchange), queue, caller, wait, exchange::checkAwaited);
        return Answer.ok(data -> {
            data.text("hold", grant.hold().toString());
            data.number("token", grant.hold().token());
            data.text("key", grant.hold().key().toString());
            data.number(VALID_FOR, grant.validFor().toMillis());
        });
    }

    /// Many clients add a slash to a path, which would name another lock.
    private static String queue(Exchange exchange, Layout kind) {
        if (exchange.parameter().endsWith("/")) {
            throw new ConcordException.InvalidRequest(
                    "the name '" + exchange.parameter() + "' ends with a slash; remove it");
        }
        return Queues.prefix(kind, exchange.parameter());
    }

    private static Caller caller(UUID id, JsonFields body) {
        String name = body.given("holder").map(JsonSlice::text).orElse("");
        return new Caller(id, name, body.required("ttl").ttl());
    }

    private static int small(JsonSlice number) {
        long value = number.integer();
        if (value != (int) value) {
            throw number.refused("is out of range");
        }
        return (int) value;
    }

    private Answer holder(Exchange exchange, Layout kind) {
        Optional<Holder> holder = Holder.of(resolver.store(exchange), queue(exchange, kind));
        return Answer.ok(data -> {
            data.flag("held", holder.isPresent());
            holder.ifPresent(it -> {
                data.text("holder", it.name());
                data.number("token", it.token());
            });
            data.number("waiters", holder.map(Holder::waiters).orElse(0));
        });
    }

    private Answer renew(Exchange exchange) {
        Holds found = Holds.renew(resolver.store(exchange), holds(exchange));
        return Answer.ok(data -> {
            data.texts("held", Hold.texts(found.held()));
            data.texts("lost", Hold.texts(found.lost()));
            data.number(VALID_FOR, found.validFor().toMillis());
        });
    }

    private Answer release(Exchange exchange) {
        Holds found = Holds.release(resolver.store(exchange), holds(exchange));
        return Answer.ok(data -> {
            data.texts("released", Hold.texts(found.held()));
            data.texts("lost", Hold.texts(found.lost()));
        });
    }

    private List<Hold> holds(Exchange exchange) {
        return resolver.json(exchange, "{\"holds\": […]}")
                .only(Set.of("holds"))
                .required("holds")
                .items(new RequestParts(), it -> Hold.parse(it.text()));
    }

    private Answer heartbeat(Exchange exchange) {
        JsonFields body =
                resolver.json(exchange, "{\"id\": UUID, \"count\": partitions, \"ttl\": seconds}")
                        .only(Set.of("id", "holder", "count", "ttl", "released", "leaving"));
        var group = new Group(exchange.parameter(), small(body.required("count")));
        var beat =
                new Heartbeat(
                        group,
                        caller(Caller.id(body.required("id").text()), body),
                        body.given("released")
                                .map(it -> it.items(new RequestParts(), LockRoutes::owned))
                                .orElse(List.of()),
                        body.given("leaving").map(JsonSlice::flag).orElse(false));
        Share share = beat.run(resolver.store(exchange));
        return Answer.ok(data -> {
            data.objects("own", share.keep(), (json, it) -> write(json, group, it));
            data.objects("give_up", share.giveUp(), (json, it) -> write(json, group, it));
            data.number(VALID_FOR, beat.validFor().toMillis());
        });
    }

    private static Owned owned(JsonSlice item) {
        JsonFields fields =
                item.part("{\"partition\": …, \"token\": …}")
                        .only(Set.of("partition", "token", "key"));
        return new Owned(small(fields.required("partition")), fields.required("token").integer());
    }

    private static void write(JsonOutput json, Group group, Owned owned) {
        json.number("partition", owned.partition());
        json.number("token", owned.token());
        json.text("key", group.key(owned.partition()).toString());
    }
}
