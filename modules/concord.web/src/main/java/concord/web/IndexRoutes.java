package concord.web;

import static concord.web.RequestResolver.CONSISTENCY;
import static concord.web.RequestResolver.TIMEOUT;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Indexes;
import concord.core.Key;
import concord.core.Value;
import concord.json.EntryJson;
import concord.json.JsonFields;
import concord.json.JsonOutput;
import concord.json.Ranges;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.ExpiringStream;
import concord.web.http.Failure;
import concord.web.http.Route;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Routes to create, list, drop and look up secondary indexes.
final class IndexRoutes {

    private static final String ONE = "/indexes/{name}";

    private final RequestResolver resolver;

    IndexRoutes(Concord concord) {
        this.resolver = new RequestResolver(concord);
    }

    List<Route> routes() {
        return List.of(
                Route.get("/indexes", this::list, CONSISTENCY, TIMEOUT),
                Route.get(ONE, this::get, CONSISTENCY, TIMEOUT),
                Route.put(ONE, this::create, TIMEOUT),
                Route.delete(ONE, this::drop, TIMEOUT),
                Route.get(
                        ONE + "/lookup",
                        this::lookup,
                        "value",
                        "from",
                        "to",
                        "limit",
                        CONSISTENCY,
                        TIMEOUT));
    }

    private Indexes indexes(Exchange exchange) {
        return resolver.store(exchange).indexes();
    }

    private Answer list(Exchange exchange) {
        List<Index> all = indexes(exchange).list();
        return Answer.ok(data -> data.objects("indexes", all, IndexRoutes::write));
    }

    private Answer get(Exchange exchange) {
        String name = exchange.parameter();
        Index index =
                indexes(exchange)
                        .get(name)
                        .orElseThrow(() ->
                                Failure.notFound("there is no index '" + name + "'").exception());
        return Answer.ok(data -> write(data, index));
    }

    private static void write(JsonOutput json, Index index) {
        json.text("name", index.name());
        json.text("path", index.field());
        json.flag("unique", index.unique());
        if (index.includesRaw()) {
            json.flag("include_raw", true);
        }
    }

    private Answer create(Exchange exchange) {
        JsonFields body =
                resolver.json(exchange, "{\"path\": \"/role\"}")
                        .only(Set.of("path", "unique", "include_raw"));
        Index plain =
                new Index(exchange.parameter(), body.required("path").text(), body.flag("unique"));
        Index index = body.flag("include_raw") ? plain.includingRaw() : plain;
        indexes(exchange).create(index);
        return Answer.ok(data -> write(data, index));
    }

    private Answer drop(Exchange exchange) {
        boolean dropped = indexes(exchange).drop(exchange.parameter());
        return Answer.ok(data -> data.flag("deleted", dropped));
    }

    private Answer lookup(Exchange exchange) {
        var query = exchange.query();
        var value = query.text("value");
        var from = query.text("from");
        var to = query.text("to");
        if (value.isPresent() == (from.isPresent() || to.isPresent())
                || from.isPresent() != to.isPresent()) {
            throw new ConcordException.InvalidRequest(
                    "specify ?value= for one value, or ?from= and ?to= for a range");
        }
        int limit = Ranges.limit(query.number("limit"));
        Stream<Key> keys =
                indexes(exchange).stream(
                                exchange.parameter(),
                                json(value.or(() -> from).orElseThrow()),
                                json(value.or(() -> to).orElseThrow()))
                        .limit(limit)
                        .map(Entry::key);
        ExpiringStream<Key> held = new ExpiringStream<>(keys);
        return Answer.streamed(held, data -> EntryJson.keys(data, "keys", () -> held));
    }

    /// Parses a query parameter as JSON, falling back to an unquoted string.
    private static Value json(String text) {
        try {
            return Value.json(text);
        } catch (ConcordException.InvalidRequest e) {
            return Value.of(text);
        }
    }
}
