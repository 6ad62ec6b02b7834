package concord.web;

import static concord.web.RequestResolver.CONSISTENCY;
import static concord.web.RequestResolver.TIMEOUT;

import concord.core.Concord;
import concord.core.Range;
import concord.core.Store;
import concord.json.EntryJson;
import concord.json.Ranges;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Route;
import java.util.List;

/// Lists keys in order: a prefix or range as a stream, or one page of a folder.
final class ListRoutes {

    private final RequestResolver resolver;

    ListRoutes(Concord concord) {
        this.resolver = new RequestResolver(concord);
    }

    List<Route> routes() {
        return List.of(
                Route.get(
                        "/kv",
                        this::list,
                        "prefix",
                        "from",
                        "to",
                        "limit",
                        "cursor",
                        "order",
                        "with_ttl",
                        "keys_only",
                        "count_only",
                        "revision",
                        CONSISTENCY,
                        TIMEOUT),
                Route.get(
                        "/folders",
                        this::folders,
                        "prefix",
                        "delimiters",
                        "limit",
                        "cursor",
                        CONSISTENCY,
                        TIMEOUT));
    }

    private Answer folders(Exchange exchange) {
        var query = exchange.query();
        Store store = resolver.store(exchange);
        var folder =
                new Folder(query.text("prefix").orElse(""), query.text("delimiters").orElse("/"));
        // The page is held in memory, so its size is bounded.
        int limit = Math.min(Ranges.limit(query.number("limit")), Range.PAGE_ENTRIES);
        Folder.Listing listing = folder.list(store, query.text("cursor").map(Ranges::key), limit);
        return Answer.streamed(
                () -> {},
                data -> {
                    EntryJson.keys(data, "folders", listing.folders());
                    data.objects(
                            "entries", listing.entries(), EntryPage.form(exchange, true, store));
                    EntryPage.writeCursor(data, listing.next());
                });
    }

    private Answer list(Exchange exchange) {
        var query = exchange.query();
        Store store = resolver.store(exchange);
        Range range = Ranges.of(query.text("prefix"), query.text("from"), query.text("to"));
        var revision = query.number("revision");
        if (revision.isPresent()) {
            range = range.at(revision.get());
        }
        if (query.flag("count_only")) {
            long count = store.count(range);
            return Answer.ok(data -> data.number("count", count));
        }
        int limit = Ranges.limit(query.number("limit"));
        boolean keysOnly = query.flag("keys_only");
        range = Ranges.refined(range, query.text("order"), keysOnly, query.text("cursor"));
        return EntryPage.answer(
                store,
                range,
                limit,
                EntryPage.form(exchange, keysOnly, query.flag("with_ttl") ? store : null));
    }
}
