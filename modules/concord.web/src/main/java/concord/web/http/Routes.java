package concord.web.http;

import static concord.core.WriteOutcome.NOT_APPLIED;
import static java.lang.System.Logger.Level.ERROR;

import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.auth.Access;
import concord.core.spi.Arrival;
import concord.core.spi.CurrentRequest;
import concord.core.spi.RequestObserver;
import concord.core.spi.RequestObserver.Observation;
import concord.core.spi.TraceContext;
import concord.web.http.connection.BrokenOffException;
import concord.web.http.connection.ConnectionLimiter;
import concord.web.http.connection.Hangup;
import concord.web.http.connection.LastAnswerException;
import concord.web.http.connection.LiveAnswerException;
import concord.web.http.connection.RequestTimeouts;
import concord.web.http.connection.Transfer;
import concord.web.http.memory.MemoryBudget;
import concord.web.http.memory.RequestShare;
import concord.web.http.memory.ResponseShare;
import io.helidon.common.buffers.DataReader;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.HttpPrologue;
import io.helidon.http.Method;
import io.helidon.http.RequestException;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/// Dispatches requests to routes and converts failures to error envelopes.
///
/// This replaces Helidon's routing, which normalizes paths and would treat the keys `a//b` and
/// `a/b` as equal.
///
/// Each request has its own thread and state. Only the thread that closes the server writes
/// `closing`.
public final class Routes {

    private final System.Logger log = System.getLogger("concord.web");

    /// The standard methods (RFC 9110, RFC 5789). Only these are reported, to bound metric
    /// cardinality.
    private static final Set<Method> METHODS =
            Set.of(
                    Method.GET,
                    Method.HEAD,
                    Method.POST,
                    Method.PUT,
                    Method.DELETE,
                    Method.CONNECT,
                    Method.OPTIONS,
                    Method.TRACE,
                    Method.PATCH);

    /// The route name of unmatched requests.
    private static final String UNKNOWN = "";

    private final List<Route> routes;
    private final ForeignPages pages;
    private final UnroutedFailures unrouted;
    private final RequestObserver observer;
    private final MemoryBudget room;
    private final long bodyMaxBytes;
    private final Duration bodyTimeout;
    private final LiveAnswers live = new LiveAnswers();
    private volatile boolean closing;

    /// Creates a routing table. If several routes match a path, the most specific wins.
    ///
    /// @param unrouted builds the responses for malformed bodies
    /// @param observer observes every request
    /// @param room the memory budget shared by all requests
    /// @param bodyMaxBytes the largest unread body that is drained to keep the connection reusable
    /// @param bodyTimeout the time allowed to receive a body or send a large response
    public Routes(
            List<Route> routes,
            ForeignPages pages,
            UnroutedFailures unrouted,
            RequestObserver observer,
            MemoryBudget room,
            long bodyMaxBytes,
            Duration bodyTimeout) {
        this.routes =
                routes.stream()
                        .sorted(Comparator.comparing(Route::path, PathTemplate.PARTICULAR_FIRST))
                        .toList();
        this.pages = pages;
        this.unrouted = unrouted;
        this.observer = observer;
        this.room = room;
        this.bodyMaxBytes = bodyMaxBytes;
        this.bodyTimeout = bodyTimeout;
    }

    /// Ends open-ended responses and adds `Connection: close` to all further HTTP/1.1 responses.
    public void close() {
        closing = true;
        live.close();
    }

    /// Handles one request.
    ///
    /// @throws CloseConnectionException if the connection must close after the response
    public void handle(ServerRequest request, ServerResponse response) {
        ObservedRequest observed = new ObservedRequest();
        boolean goesOn = false;
        try {
            handle(request, response, observed);
        } catch (LiveAnswerException e) {
            goesOn = true;
            String method = request.prologue().method().text();
            e.rest()
                    .whenEnded(failure -> {
                        failure.ifPresent(why -> logBroken(method, why));
                        observed.ended();
                    });
            throw e;
        } finally {
            if (!goesOn) {
                observed.ended();
            }
        }
        if (!request.content().consumed()) {
            skipBody(request);
        }
    }

    /// Drains an unread body to reach the next request. Helidon would do so without a timeout.
    private void skipBody(ServerRequest request) {
        try (var _ = RequestTimeouts.body(bodyTimeout)) {
            request.content().consume();
        } catch (RequestException e) {
            // The client reset the stream and expects no response.
        } catch (CloseConnectionException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new CloseConnectionException("the rest of the body was not received", e);
        }
    }

    /// Observes a request from the moment its route is known.
    private final class ObservedRequest {

        private Observation observation = Observation.NONE;
        private Status status = Status.INTERNAL_SERVER_ERROR_500;

        /// @return the request's trace context, from its headers or from an observer
        TraceContext begin(ServerRequest request, String route) {
            TraceContext trace = TraceHeaders.of(request.headers());
            observation =
                    observer.begin(
                            new RequestObserver.Request(
                                    Arrival.Entrance.HTTP,
                                    METHODS.contains(request.prologue().method())
                                            ? request.prologue().method().text()
                                            : "_OTHER",
                                    route,
                                    request.remotePeer().address(),
                                    trace));
            return observation.trace().isPresent() ? observation.trace() : trace;
        }

        void ended() {
            observation.ended(status.codeText());
        }
    }

    private void handle(ServerRequest request, ServerResponse response, ObservedRequest observed) {
        RouteMatch matched = matchRoute(request);
        TraceContext trace = observed.begin(request, matched.route());
        CurrentRequest current = new CurrentRequest(RequestId.of(request.headers()), trace);
        try (ResponseShare held = room.response()) {
            current.during(() -> answer(request, response, observed, matched, held));
        }
    }

    /// Produces and sends the response, with the request's logging context in effect.
    ///
    /// @param held accounts for the memory of the response
    private Answer answer(
            ServerRequest request,
            ServerResponse response,
            ObservedRequest observed,
            RouteMatch matched,
            ResponseShare held) {
        String id = CurrentRequest.get().id();
        Answer answer = live.noted(answer(request, observed, matched, held));
        observed.status = answer.status();
        response.header(RequestId.HEADER, id);
        response.header(HttpDate.now());
        TraceContext span = observed.observation.trace();
        if (span.isPresent()) {
            response.header(TraceHeaders.PARENT, span.traceparent());
        }
        boolean unread = !request.content().consumed();
        if (isHttp2(request)) {
            answer = answer.asOneOfMany();
        } else if (closing
                // The caller's next connection may lead to a member that can serve.
                || answer.status().equals(Status.SERVICE_UNAVAILABLE_503)
                || (unread && answer.body() instanceof Body.Live)
                || ConnectionLimiter.exceeded() > 0
                || Hangup.isWatched()
                || asksToClose(request)
                || RequestTimeouts.isFromOldClient()
                || (unread && isEndless(request))) {
            answer = answer.asLast();
        }
        try (var _ = onItsWay(held);
                var _ =
                        held.isEmpty() && !(answer.body() instanceof Body.Streamed)
                                ? Transfer.UNWATCHED
                                : held.transfer(() -> {})) {
            new Sending(request, response, held).send(answer);
        } catch (BrokenOffException e) {
            logBroken(request.prologue().method().text(), e);
            throw e;
        }
        if (answer.isLast()) {
            throw unread
                    ? new CloseConnectionException("responded before the body was read")
                    : new LastAnswerException();
        }
        return answer;
    }

    /// Applies the body timeout to a response that holds budgeted memory, so that a stalled client
    /// cannot keep that memory for ever.
    private Transfer onItsWay(ResponseShare held) {
        return held.isEmpty() ? Transfer.UNWATCHED : RequestTimeouts.body(bodyTimeout);
    }

    /// HTTP/2 closes connections with GOAWAY and forbids connection-specific headers (RFC 9113,
    /// §8.2.2).
    private static boolean isHttp2(ServerRequest request) {
        return request.prologue().protocolVersion().startsWith("2");
    }

    private static boolean asksToClose(ServerRequest request) {
        return request.headers().contains(HeaderNames.CONNECTION)
                && request.headers().containsToken(HeaderValues.CONNECTION_CLOSE);
    }

    /// Whether the body is not worth draining, because its length is unknown or too large.
    private boolean isEndless(ServerRequest request) {
        return request.headers().contains(HeaderNames.TRANSFER_ENCODING)
                || request.headers().contentLength().orElse(0) > bodyMaxBytes;
    }

    private Answer answer(
            ServerRequest request,
            ObservedRequest observed,
            RouteMatch matched,
            ResponseShare held) {
        Method method = request.prologue().method();
        boolean writes = !method.equals(Method.GET) && !method.equals(Method.HEAD);
        try {
            return matched.work().apply(held);
        } catch (FailureException e) {
            return e.failure().answer(writes);
        } catch (ConcordException e) {
            if (e.code() == ErrorCode.INTERNAL) {
                logBug(request, e);
            }
            return Failure.of(e, writes && !matched.onlyReads()).answer(writes);
        } catch (DataReader.InsufficientDataAvailableException e) {
            observed.status = Status.BAD_REQUEST_400; // for observers only
            throw new CloseConnectionException("the client disconnected during the request", e);
        } catch (CloseConnectionException e) {
            observed.status = Status.BAD_REQUEST_400;
            throw e; // Helidon's own
        } catch (RequestException e) {
            // The body is malformed or too large, so the start of the next request is unknown.
            return unrouted.failure(e.status(), e.getMessage()).answer(writes).asLast();
        } catch (Throwable e) {
            logBug(request, e);
            return Failure.internal().answer(writes);
        }
    }

    /// The result of routing a request.
    ///
    /// @param route the route name for observers; empty if none matched
    /// @param onlyReads whether the request certainly changes nothing
    /// @param work produces the response and may reserve memory for it
    private record RouteMatch(
            String route, boolean onlyReads, Function<ResponseShare, Answer> work) {}

    private static RouteMatch refusal(String route, RuntimeException why) {
        return new RouteMatch(
                route,
                true,
                share -> {
                    throw why;
                });
    }

    private RouteMatch matchRoute(ServerRequest request) {
        HttpPrologue prologue = request.prologue();
        Optional<String> foreign =
                pages.refusal(
                        prologue.method(),
                        request.authority(),
                        request.headers(),
                        request.remotePeer());
        if (foreign.isPresent()) {
            return refusal(UNKNOWN, new ConcordException.Forbidden(foreign.get()));
        }
        int exceeded = ConnectionLimiter.exceeded();
        boolean isAlwaysServed =
                prologue.method().equals(Method.DELETE) || Route.isHealth(path(prologue));
        if (exceeded > 0 && !isAlwaysServed) {
            return refusal(
                    UNKNOWN,
                    new ConcordException.Unavailable(ConnectionLimiter.refusal(exceeded))
                            .withOutcome(NOT_APPLIED));
        }
        if (prologue.fragment().hasValue()) {
            return refusal(
                    UNKNOWN,
                    new ConcordException.InvalidRequest(
                            "the request target contains '#'; encode it as %23 in a key"));
        }
        String path = path(prologue);
        for (Route route : routes) {
            var parameter = route.path().match(path);
            if (parameter.isPresent()) {
                String name = route.path().toString();
                if (route.answers(prologue.method())) {
                    return new RouteMatch(
                            name,
                            route.onlyReads(),
                            held -> run(route, parameter.get(), request, held));
                }
                if (route.path().isSubResource() && !answers(route.path(), prologue.method())) {
                    // Do not fall back to the catch-all route: `PUT …/ttl` would set a key that
                    // `GET …/ttl` does not read.
                    return refusal(
                            name, refused(prologue.method(), path, route.path()).exception());
                }
            }
        }
        return refusal(UNKNOWN, refused(prologue.method(), path).exception());
    }

    /// Returns the request path, ignoring the scheme and host of an absolute-form target (RFC 9112,
    /// §3.2.2).
    private static String path(HttpPrologue prologue) {
        String target = prologue.uriPath().rawPath();
        int scheme = target.startsWith("/") ? -1 : target.indexOf("://");
        if (scheme < 0) {
            return target;
        }
        int path = target.indexOf('/', scheme + 3);
        return path < 0 ? "/" : target.substring(path);
    }

    private boolean answers(PathTemplate path, Method method) {
        return routes.stream().anyMatch(it -> it.path().equals(path) && it.answers(method));
    }

    private Answer run(Route route, String parameter, ServerRequest request, ResponseShare held) {
        TraceContext trace = CurrentRequest.get().trace();
        Optional<Access> access;
        try {
            access = route.authenticator().map(it -> it.admit(request, trace));
        } catch (ConcordException.Unavailable | ConcordException.Timeout e) {
            throw Failure.of(e, false).exception();
        }
        UnheededHeaders.refuse(request.headers(), route);
        var query = QueryParameters.parse(request.query().rawValue(), route.parameters());
        try (RequestShare body = room.request()) {
            return route.handler()
                    .handle(
                            new Exchange(
                                    request,
                                    parameter,
                                    query,
                                    access,
                                    room,
                                    body,
                                    held,
                                    bodyTimeout,
                                    () -> closing));
        }
    }

    private Failure refused(Method method, String path, PathTemplate subResource) {
        return refused(method, path, route -> route.path().equals(subResource));
    }

    private Failure refused(Method method, String path) {
        return refused(method, path, route -> route.path().match(path).isPresent());
    }

    private Failure refused(Method method, String path, Predicate<Route> fits) {
        SortedSet<String> allowed = new TreeSet<>();
        routes.stream().filter(fits).forEach(route -> allowed.addAll(route.methods()));
        return allowed.isEmpty()
                ? Failure.notFound(
                        "no route matches "
                                + path
                                + "; the API is under "
                                + Route.PREFIX
                                + " on http.port")
                : Failure.methodNotAllowed(method.text(), allowed);
    }

    /// Logs an aborted response as a bug, unless the store reported the cause. Damage is logged
    /// too.
    private void logBroken(String method, Exception e) {
        if (e.getCause() instanceof ConcordException.Damaged damage) {
            log.log(ERROR, "A response was broken off: {0}", damage.getMessage());
        } else if (!(e.getCause() instanceof ConcordException)) {
            logBug(method, e);
        }
    }

    private void logBug(ServerRequest request, Throwable e) {
        logBug(request.prologue().method().text(), e);
    }

    private void logBug(String method, Throwable e) {
        // Omit the path: it may contain a key, which is user data.
        String what = method + ", request " + CurrentRequest.get().id();
        log.log(ERROR, "Internal error in " + what + ".", e);
    }
}
