package concord.web.http;

import io.helidon.http.Method;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Binds an HTTP method and path to a handler. A `GET` route also serves `HEAD`, and a health check
/// also `OPTIONS`, which HAProxy sends by default.
///
/// @param method the HTTP method
/// @param path the full path
/// @param parameters the allowed query parameters; others are rejected
/// @param handler handles requests
/// @param authenticator authenticates callers; if absent, the route is public
/// @param isConditional whether the handler evaluates `If-Match` and `If-None-Match`
public record Route(
        Method method,
        PathTemplate path,
        Set<String> parameters,
        Handler handler,
        Optional<Authenticator> authenticator,
        boolean isConditional) {

    /// The prefix of all API paths. Operator pages are outside it.
    public static final String PREFIX = "/api/v1";

    /// As a parameter, allows all names, and joins the values of a repeated one with commas.
    public static final String ANY_PARAMETER = "*";

    /// The parameter with the consistency level, which only reads take.
    public static final String CONSISTENCY = "consistency";

    /// Whether a path is that of a health check, of Concord's API or of etcd's.
    static boolean isHealth(String path) {
        return path.startsWith(PREFIX + "/health")
                || path.equals("/health")
                || path.startsWith("/livez")
                || path.startsWith("/readyz");
    }

    /// Creates a `GET` route.
    ///
    /// @param path relative to [#PREFIX], with at most one `{segment}` or `{rest...}`
    public static Route get(String path, Handler handler, String... parameters) {
        return of(Method.GET, path, handler, parameters);
    }

    /// Creates a `PUT` route.
    ///
    /// @param path as for [#get]
    public static Route put(String path, Handler handler, String... parameters) {
        return of(Method.PUT, path, handler, parameters);
    }

    /// Creates a `POST` route.
    ///
    /// @param path as for [#get]
    public static Route post(String path, Handler handler, String... parameters) {
        return of(Method.POST, path, handler, parameters);
    }

    /// Creates a `DELETE` route.
    ///
    /// @param path as for [#get]
    public static Route delete(String path, Handler handler, String... parameters) {
        return of(Method.DELETE, path, handler, parameters);
    }

    /// Creates a `POST` route outside the API.
    ///
    /// @param path the full path
    public static Route action(String path, Handler handler) {
        return new Route(
                Method.POST, PathTemplate.of(path), Set.of(), handler, Optional.empty(), false);
    }

    /// Creates a `GET` route outside the API.
    ///
    /// @param path the full path
    public static Route page(String path, Handler handler, String... parameters) {
        return new Route(
                Method.GET,
                PathTemplate.of(path),
                Set.of(parameters),
                handler,
                Optional.empty(),
                false);
    }

    private static Route of(Method method, String path, Handler handler, String... parameters) {
        return new Route(
                method,
                PathTemplate.of(PREFIX + path),
                Set.of(parameters),
                handler,
                Optional.empty(),
                false);
    }

    /// Returns an authenticated copy of this route, whose handler can use [Exchange#access].
    public Route behind(Authenticator way) {
        return new Route(method, path, parameters, handler, Optional.of(way), isConditional);
    }

    /// Returns a copy for a handler that evaluates `If-Match` and `If-None-Match`.
    public Route conditional() {
        return new Route(method, path, parameters, handler, authenticator, true);
    }

    /// Whether the route changes nothing. A `POST` is a read if it takes a consistency level.
    boolean onlyReads() {
        return method.equals(Method.GET) || parameters.contains(CONSISTENCY);
    }

    boolean answers(Method asked) {
        return method.equals(asked)
                || (method.equals(Method.GET) && asked.equals(Method.HEAD))
                || (asked.equals(Method.OPTIONS) && isHealth(path.text()));
    }

    Set<String> methods() {
        return Stream.of(method, Method.HEAD, Method.OPTIONS)
                .filter(this::answers)
                .map(Method::text)
                .collect(Collectors.toSet());
    }
}
