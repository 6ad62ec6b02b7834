package concord.web;

import static concord.web.RequestResolver.CONSISTENCY;
import static concord.web.RequestResolver.TIMEOUT;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Store;
import concord.core.hold.Layout;
import concord.core.hold.Layout.Ranked;
import concord.core.hold.PlaceReader;
import concord.json.EntryJson;
import concord.json.JsonOutput;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Failure;
import concord.web.http.Route;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The list of all holders and waiters, as the console shows it.
final class HoldRoutes {

    /// The most keys of each kind in one answer.
    private static final int MOST_KEYS = 10_000;

    private static final int LONGEST_HOLDER = 256;

    /// The size of an item in the answer, without its key and its name.
    private static final int ITEM_BYTES = 256 + LONGEST_HOLDER;

    private static final String KEY = "key";

    private final RequestResolver resolver;

    HoldRoutes(Concord concord) {
        this.resolver = new RequestResolver(concord);
    }

    List<Route> routes() {
        return List.of(
                Route.get("/holds", this::list, CONSISTENCY, TIMEOUT),
                Route.get("/holds/since", this::since, KEY, CONSISTENCY, TIMEOUT));
    }

    private Answer list(Exchange exchange) {
        Store store = resolver.store(exchange);
        PlaceReader.Listed listed =
                exchange.read(
                        () -> new PlaceReader(store, MOST_KEYS).listWithEtcd(), HoldRoutes::bytes);
        Instant now = store.now();
        return Answer.ok(
                bytes(listed),
                data -> {
                    data.objects("holds", listed.places(), (json, it) -> write(json, it, now));
                    data.texts("unreadable", listed.unreadable());
                    data.flag("cut", listed.isCut());
                });
    }

    private static long bytes(PlaceReader.Listed listed) {
        return listed.places().stream()
                .mapToLong(it -> ITEM_BYTES + 2L * it.entry().key().length())
                .sum();
    }

    private static void write(JsonOutput json, Ranked place, Instant now) {
        Entry entry = place.entry();
        json.text("kind", kind(place));
        json.text("name", place.name());
        json.text("holder", shorten(place.holder()));
        json.number("ahead", place.ahead());
        json.number("token", entry.createRevision());
        json.text(KEY, entry.key().toString());
        json.number("revision", entry.modRevision());
        EntryJson.ttl(json, entry, now);
        entry.lease().ifPresent(id -> json.leaseId("lease", id));
        json.flag("owns_lease", place.ownsLease());
        place.count().ifPresent(count -> json.number("count", count));
    }

    private static String kind(Ranked place) {
        if (place.layout() == Layout.ETCD) {
            return place.entry().value().buffer().hasRemaining() ? "etcd-election" : "etcd-lock";
        }
        return place.layout().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= LONGEST_HOLDER
                ? text
                : text.substring(0, text.offsetByCodePoints(0, LONGEST_HOLDER));
    }

    /// It replays the history, which would be too slow for each item of the list.
    private Answer since(Exchange exchange) {
        String key =
                exchange.query()
                        .text(KEY)
                        .orElseThrow(() ->
                                new ConcordException.InvalidRequest(
                                        "give the parameter 'key' of a holder or a waiter"));
        var reader = new PlaceReader(resolver.store(exchange), MOST_KEYS);
        Ranked place =
                reader.find(Key.of(key))
                        .orElseThrow(() ->
                                Failure.notFound("'" + key + "' neither holds nor waits")
                                        .exception());
        Optional<Instant> since = reader.since(place);
        return Answer.ok(data -> data.text("since", since.map(Instant::toString)));
    }
}
