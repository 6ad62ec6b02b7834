package concord.web;

import static concord.web.RequestResolver.CONSISTENCY;
import static concord.web.RequestResolver.TIMEOUT;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Delete;
import concord.core.Deleted;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Outcome;
import concord.core.Put;
import concord.core.Store;
import concord.core.Touch;
import concord.core.Touched;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Value;
import concord.core.Written;
import concord.json.ConditionFields;
import concord.json.EntryJson;
import concord.json.JsonFields;
import concord.json.JsonOutput;
import concord.json.PutFields;
import concord.json.Seconds;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Failure;
import concord.web.http.Route;
import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One key at a time: set, read, remove, and how long it lives.
final class KeyRoutes {

    private static final String KEY = "/kv/{key...}";
    private static final String JSON = "application/json";
    private static final String RAW = "application/octet-stream";
    private static final String WITH_TTL = "with_ttl";
    private static final String REVISION = "revision";
    private static final String TTL = "ttl";
    private static final String LEASE = "lease";

    /// A browser must revalidate a cached response before using it.
    private static final Header TO_BE_ASKED_FOR =
            HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "private, no-cache");

    private static final Header BY_ACCEPT =
            HeaderValues.createCached(HeaderNames.VARY, "Accept, Accept-Encoding");

    /// Options that are query parameters for a raw body, and fields of a JSON body.
    private static final Set<String> OF_RAW =
            JsonFields.names(ConditionFields.NAMES, Set.of(TTL, LEASE));

    private final RequestResolver resolver;

    KeyRoutes(Concord concord) {
        this.resolver = new RequestResolver(concord);
    }

    List<Route> routes() {
        return List.of(
                Route.put(KEY, this::put, names(OF_RAW, PutFields.RETURN_PREVIOUS, TIMEOUT))
                        .conditional(),
                Route.get(KEY, this::get, WITH_TTL, REVISION, CONSISTENCY, TIMEOUT).conditional(),
                Route.delete(
                                KEY,
                                this::delete,
                                names(ConditionFields.NAMES, PutFields.RETURN_PREVIOUS, TIMEOUT))
                        .conditional(),
                Route.get(KEY + "/ttl", this::ttl, CONSISTENCY, TIMEOUT),
                Route.post(KEY + "/touch", this::touch, TIMEOUT).conditional());
    }

    private static String[] names(Set<String> some, String... more) {
        return JsonFields.names(some, Set.of(more)).toArray(String[]::new);
    }

    private Answer put(Exchange exchange) {
        Key key = exchange.key();
        Condition header = Conditions.ofHeaders(exchange);
        Put content = content(key, exchange);
        Put put = content.when(Conditions.only(content.condition(), header));
        if (exchange.query().flag(PutFields.RETURN_PREVIOUS)) {
            put = put.returningPrevious();
        }
        boolean returnsPrevious = put.returnsPrevious();
        Written written = resolver.store(exchange).put(put);
        Conditions.check(written.outcome(), key, header);
        written.previous().ifPresent(it -> exchange.holdWritten(EntryJson.bytes(it)));
        return Answer.ok(data -> {
            data.number(REVISION, written.revision());
            if (returnsPrevious) {
                previous(data, written.previous());
            }
        });
    }

    private Put content(Key key, Exchange exchange) {
        return switch (exchange.contentType().orElse("")) {
            case JSON -> {
                exchange.query().first(OF_RAW).ifPresent(KeyRoutes::refuseOfRaw);
                yield PutFields.put(key, resolver.body(exchange, PutFields.FORM), PutFields.FIELDS);
            }
            case RAW ->
                    Put.of(key, Value.raw(exchange.body(resolver.valueMaxBytes())))
                            .lifetime(
                                    PutFields.lifetime(
                                            exchange.query().number(TTL).map(KeyRoutes::ttl),
                                            exchange.query().number(LEASE)))
                            .when(Conditions.of(exchange));
            case String other ->
                    throw Failure.unsupportedMediaType(
                                    other,
                                    "application/json with {\"value\": …} or"
                                            + " application/octet-stream with the bytes themselves")
                            .exception();
        };
    }

    private static void refuseOfRaw(String name) {
        throw new ConcordException.InvalidRequest(
                "query parameter '"
                        + name
                        + "' is for raw bytes; in JSON it is a field of the body: {\"value\": …, \""
                        + name
                        + "\": …}");
    }

    private static Duration ttl(long seconds) {
        if (!Seconds.isTtl(seconds)) {
            throw new ConcordException.InvalidRequest(
                    "ttl is " + seconds + "; it must be " + Seconds.TTL);
        }
        return Duration.ofSeconds(seconds);
    }

    private Answer get(Exchange exchange) {
        Key key = exchange.key();
        Store store = resolver.store(exchange);
        boolean raw = exchange.prefers(RAW);
        boolean withTtl = exchange.query().flag(WITH_TTL);
        Entry entry =
                exchange.query()
                        .number(REVISION)
                        .map(revision -> store.get(key, revision))
                        .orElseGet(() -> store.get(key))
                        .orElseThrow(() -> absent(key).exception());
        String etag = "\"" + entry.modRevision() + "\"";
        Conditions.requireMatch(exchange, etag);
        if (withTtl && !raw) {
            // The response changes every second while the revision stays the same.
            exchange.hold(EntryJson.bytes(entry));
            return Answer.ok(data -> {
                EntryJson.fields(data, entry);
                EntryJson.ttl(data, entry, store.now());
            });
        }
        Answer answer =
                raw
                        ? bytes(exchange, entry)
                        : isTold(entry) && Conditions.isKnown(exchange, etag)
                                ? kept(exchange, Answer.notModified())
                                : kept(exchange, json(exchange, entry));
        return answer.with(HeaderValues.create(HeaderNames.ETAG, etag)).with(BY_ACCEPT);
    }

    /// The raw and the JSON form share one ETag, the revision. The raw form is never cached, so
    /// that no cache confuses them.
    private static Answer bytes(Exchange exchange, Entry entry) {
        exchange.hold(EntryJson.bytes(entry));
        return Answer.bytes(entry.value().buffer());
    }

    /// Authenticated responses are never cached, not even privately. Conditional requests still
    /// work.
    private static Answer kept(Exchange exchange, Answer answer) {
        return exchange.access().token().isEmpty() ? answer.with(TO_BE_ASKED_FOR) : answer;
    }

    /// Whether the revision identifies the entry's JSON. A touch detaches a key from its lease and
    /// gives it a time to live without changing its revision.
    private static boolean isTold(Entry entry) {
        return entry.lease().isEmpty() && entry.expiresAt().isEmpty();
    }

    private static Answer json(Exchange exchange, Entry entry) {
        exchange.hold(EntryJson.bytes(entry));
        return Answer.ok(data -> EntryJson.fields(data, entry));
    }

    private Answer delete(Exchange exchange) {
        Key key = exchange.key();
        Condition header = Conditions.ofHeaders(exchange);
        Condition condition = Conditions.only(Conditions.of(exchange), header);
        boolean returnsPrevious = exchange.query().flag(PutFields.RETURN_PREVIOUS);
        Delete delete = Delete.of(key).when(condition);
        Deleted deleted =
                resolver.store(exchange)
                        .delete(returnsPrevious ? delete.returningPrevious() : delete);
        if (!condition.equals(Condition.ALWAYS)) {
            Conditions.check(deleted.outcome(), key, header);
        }
        deleted.previous().ifPresent(it -> exchange.holdWritten(EntryJson.bytes(it)));
        return Answer.ok(data -> {
            data.flag("deleted", deleted.existed());
            data.number(REVISION, deleted.revision());
            if (returnsPrevious) {
                previous(data, deleted.previous());
            }
        });
    }

    private static void previous(JsonOutput data, Optional<Entry> entry) {
        entry.ifPresentOrElse(
                previous -> data.object("previous", fields -> EntryJson.fields(fields, previous)),
                () -> data.nothing("previous"));
    }

    private Answer ttl(Exchange exchange) {
        Key key = exchange.key();
        Store store = resolver.store(exchange);
        Entry entry = store.get(key).orElseThrow(() -> absent(key).exception());
        return Answer.ok(data -> EntryJson.ttl(data, entry, store.now()));
    }

    private Answer touch(Exchange exchange) {
        Key key = exchange.key();
        Condition header = Conditions.ofHeaders(exchange);
        Duration ttl = resolver.ttl(exchange);
        Store store = resolver.store(exchange);
        Touch touch = Touch.of(key, ttl);
        boolean existed =
                header.equals(Condition.ALWAYS)
                        ? store.touch(touch).existed()
                        : touch(store, touch, header);
        if (!existed) {
            throw absent(key).exception();
        }
        return Answer.ok(data -> data.number(TTL, ttl.toSeconds()));
    }

    private static boolean touch(Store store, Touch touch, Condition header) {
        TxnResult result = store.txn(Txn.when(touch.key(), header).then(touch));
        if (!result.succeeded()) {
            Conditions.check(Outcome.CONDITION_FAILED, touch.key(), header);
        }
        return ((Touched) result.results().getFirst()).existed();
    }

    private static Failure absent(Key key) {
        return Failure.notFound("there is no key '" + key + "'");
    }
}
