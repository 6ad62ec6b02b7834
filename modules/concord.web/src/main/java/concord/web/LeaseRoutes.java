package concord.web;

import static concord.web.RequestResolver.CONSISTENCY;
import static concord.web.RequestResolver.TIMEOUT;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Key;
import concord.core.Lease;
import concord.core.Leases;
import concord.core.Store;
import concord.core.hold.Layout;
import concord.json.EntryJson;
import concord.json.JsonOutput;
import concord.json.results.LeaseJson;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Failure;
import concord.web.http.Route;
import concord.web.http.UncheckedTime;
import concord.web.http.memory.LeaseSizes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Grants, lists, renews and revokes leases.
final class LeaseRoutes {

    private static final String ALL = "/leases";
    private static final String ONE = "/leases/{id}";
    private static final String WITH_KEYS = "with_keys";

    private final RequestResolver resolver;
    private final UncheckedTime time;

    LeaseRoutes(Concord concord) {
        this.resolver = new RequestResolver(concord);
        this.time = new UncheckedTime(concord);
    }

    List<Route> routes() {
        return List.of(
                Route.post(ALL, this::grant, TIMEOUT),
                Route.get(ALL, this::list, WITH_KEYS, CONSISTENCY, TIMEOUT),
                Route.get(ONE, this::get, CONSISTENCY, TIMEOUT),
                Route.post(ONE + "/keepalive", this::keepAlive, TIMEOUT),
                Route.delete(ONE, this::revoke, TIMEOUT));
    }

    private Answer grant(Exchange exchange) {
        Duration ttl = resolver.ttl(exchange);
        return answer(exchange, leases -> leases.grant(ttl));
    }

    private Answer keepAlive(Exchange exchange) {
        long id = id(exchange);
        return answer(exchange, leases -> leases.keepAlive(id));
    }

    private Answer answer(Exchange exchange, Function<Leases, Lease> action) {
        Lease lease = action.apply(resolver.store(exchange).leases());
        return Answer.ok(data -> LeaseJson.write(data, lease, time.now()));
    }

    private Answer list(Exchange exchange) {
        Store store = resolver.store(exchange);
        if (exchange.query().flag(WITH_KEYS)) {
            List<Survey> surveys = exchange.read(() -> Survey.all(store), Survey::bytes);
            return Answer.ok(
                    Survey.bytes(surveys),
                    data ->
                            data.objects(
                                    "leases",
                                    surveys,
                                    (json, it) -> it.writeTo(json, store.now())));
        }
        List<Lease> all = exchange.read(store.leases()::list, LeaseSizes::ofLeases);
        return Answer.ok(LeaseSizes.ofLeases(all), data -> LeaseJson.list(data, all, store.now()));
    }

    /// A lease with a summary of its keys, of which it can have very many.
    ///
    /// @param queued the keys that end in the lease's id, as in etcd's locks and elections
    private record Survey(Lease lease, int count, Optional<Key> first, List<Key> queued) {

        static List<Survey> all(Store store) {
            Store local =
                    store.reading(Consistency.EVENTUAL); // list() passes the barrier for all reads
            return store.leases().list().stream().map(lease -> of(lease, local)).toList();
        }

        static long bytes(List<Survey> surveys) {
            return surveys.stream()
                    .mapToLong(it ->
                            LeaseSizes.ITEM_BYTES
                                    + it.first.map(Key::length).orElse(0)
                                    + LeaseSizes.ofKeys(it.queued))
                    .sum();
        }

        static Survey of(Lease lease, Store store) {
            List<Key> keys = store.leases().keys(lease.id());
            String end = Layout.endOfEtcdKey(lease.id());
            return new Survey(
                    lease,
                    keys.size(),
                    keys.stream().findFirst(),
                    keys.stream().filter(key -> key.text().orElse("").endsWith(end)).toList());
        }

        void writeTo(JsonOutput json, Instant now) {
            LeaseJson.write(json, lease, now);
            json.number("key_count", count);
            EntryJson.key(json, "first_key", first);
            EntryJson.keys(json, "queue_keys", queued);
        }
    }

    private Answer get(Exchange exchange) {
        long id = id(exchange);
        Store store = resolver.store(exchange);
        Lease lease =
                store.leases()
                        .get(id)
                        .orElseThrow(() -> Failure.notFound("there is no lease " + id).exception());
        List<Key> keys = exchange.read(() -> store.leases().keys(id), LeaseSizes::ofKeys);
        return Answer.ok(
                LeaseSizes.ofKeys(keys),
                data -> LeaseJson.withKeys(data, lease, store.now(), keys));
    }

    private Answer revoke(Exchange exchange) {
        long id = id(exchange);
        resolver.store(exchange).leases().revoke(id);
        return Answer.ok(data -> data.leaseId("revoked", id));
    }

    private static long id(Exchange exchange) {
        String text = exchange.parameter();
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ConcordException.InvalidRequest(
                    "'" + text + "' is not the id of a lease, which is a number");
        }
    }
}
