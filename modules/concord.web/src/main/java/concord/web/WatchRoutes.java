package concord.web;

import static concord.web.RequestResolver.CONSISTENCY;
import static java.nio.charset.StandardCharsets.UTF_8;

import concord.core.Change;
import concord.core.Changes;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Key;
import concord.core.Range;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.json.Ranges;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.LeaderCheck;
import concord.web.http.Route;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Streams changes as Server-Sent Events.
final class WatchRoutes {

    private static final String TYPE = "text/event-stream";
    private static final String KEY = "key";
    private static final String PREFIX = "prefix";
    private static final String FROM_REVISION = "from_revision";
    private static final String TYPES = "types";
    private static final String PATTERN = "pattern";
    private static final String REQUIRE_LEADER = "require_leader";
    private static final HeaderName LAST_EVENT_ID = HeaderNames.create("Last-Event-ID");

    private final Concord concord;
    private final RequestResolver resolver;

    WatchRoutes(Concord concord) {
        this.concord = concord;
        this.resolver = new RequestResolver(concord);
    }

    List<Route> routes() {
        return List.of(
                Route.get(
                        "/watch",
                        this::watch,
                        KEY,
                        PREFIX,
                        "from",
                        "to",
                        FROM_REVISION,
                        TYPES,
                        PATTERN,
                        REQUIRE_LEADER,
                        CONSISTENCY));
    }

    /// Starts a watch. An `EventSource` reconnects when a stream ends, but not after an error
    /// status, so it gets an empty stream while watching is unavailable. Its next connection may
    /// lead to another member.
    private Answer watch(Exchange exchange) {
        try {
            return begun(exchange);
        } catch (ConcordException e) {
            if (!e.isTransient()
                    || exchange.header(HeaderNames.ACCEPT).filter(TYPE::equals).isEmpty()) {
                throw e;
            }
            return Answer.text(TYPE, UTF_8.encode("retry: 1000\n: " + e.getMessage() + "\n\n"))
                    .with(HeaderValues.CONNECTION_CLOSE);
        }
    }

    private Answer begun(Exchange exchange) {
        Range range = range(exchange);
        Store store = resolver.store(exchange);
        EventId after = after(exchange, store, range);
        Watch watch = Watch.range(range).from(after.next());
        var types = exchange.query().text(TYPES);
        if (types.isPresent()) {
            watch = new Watch(watch.range(), types(types.get()), watch.pattern(), watch.from());
        }
        var pattern = exchange.query().text(PATTERN);
        if (pattern.isPresent()) {
            watch = watch.pattern(pattern.get());
        }
        boolean requiresLeader = exchange.query().flag(REQUIRE_LEADER);
        Optional<LeaderCheck> leader =
                requiresLeader ? Optional.of(new LeaderCheck(concord)) : Optional.empty();
        if (!requiresLeader && exchange.query().text(REQUIRE_LEADER).isPresent()) {
            store.watch(watch).close(); // an eventual watch accepts a start in another history
            store = store.reading(Consistency.EVENTUAL);
        }
        Watcher watcher = store.watch(watch);
        EventStream events = new EventStream(watcher, after, exchange.budget().events(), leader);
        return Answer.live(TYPE, watcher, events.greeting(), events::write);
    }

    private static Range range(Exchange exchange) {
        var query = exchange.query();
        Optional<String> key = query.text(KEY);
        if (key.isEmpty()) {
            return Ranges.of(query.text(PREFIX), query.text("from"), query.text("to"));
        }
        if (query.first(Set.of(PREFIX, "from", "to")).isPresent()) {
            throw new ConcordException.InvalidRequest(
                    "key cannot be combined with prefix, from or to; watch either a key or a"
                            + " range");
        }
        return Range.closed(Key.of(key.get()), Key.of(key.get()));
    }

    /// Returns the client's resume position, or the current revision if it sent none.
    private static EventId after(Exchange exchange, Store store, Range range) {
        Optional<String> last = exchange.header(LAST_EVENT_ID).filter(id -> !id.isEmpty());
        if (last.isPresent()) {
            return EventId.parse(last.get());
        }
        return exchange.query()
                .number(FROM_REVISION)
                .map(EventId::before)
                .orElseGet(() -> EventId.of(store.list(range.limit(1).withoutValues()).revision()));
    }

    private static EnumSet<Change.Type> types(String list) {
        List<Change.Type> types = new ArrayList<>();
        for (String name : list.split(",", -1)) {
            try {
                types.add(Change.Type.valueOf(name.strip().toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException e) {
                throw new ConcordException.InvalidRequest(
                        "types is '" + list + "'; it must be a list of put, delete and expire");
            }
        }
        return EnumSet.copyOf(types);
    }

    /// The id of an event. The last event of a revision uses the revision alone; earlier events add
    /// their position, so that a client can resume in the middle of a revision.
    ///
    /// @param revision the revision
    /// @param events the number of its events that the client has received; negative means all
    record EventId(long revision, int events) {

        private static final int ALL = -1;

        static EventId of(long revision) {
            return new EventId(revision, ALL);
        }

        /// Returns the position just before a revision.
        static EventId before(long revision) {
            return new EventId(revision, 0);
        }

        static EventId parse(String text) {
            String[] parts = text.split("\\.", 2);
            try {
                long revision = Long.parseLong(parts[0]);
                int events = parts.length == 1 ? ALL : Integer.parseInt(parts[1]);
                if (revision >= 0 && (parts.length == 1 || events >= 0)) {
                    return new EventId(revision, events);
                }
            } catch (NumberFormatException e) {
                // reported below
            }
            throw new ConcordException.InvalidRequest(
                    "Last-Event-ID is '" + text + "'; it must be the id of an event, such as 12");
        }

        /// Returns the first revision that the client has not fully received.
        long next() {
            return events == ALL ? revision + 1 : revision;
        }

        /// Advances the position to a revision up to which all events have been delivered.
        EventId passed(long passed) {
            return passed < next() ? this : of(passed);
        }

        /// Returns the number of these changes that the client has already received.
        int had(Changes changes) {
            return changes.revision() == revision && events != ALL ? events : 0;
        }

        @Override
        public String toString() {
            return events == ALL ? Long.toString(revision) : revision + "." + events;
        }
    }
}
