package concord.web;

import concord.web.http.Answer;
import concord.web.http.Route;
import java.nio.ByteBuffer;
import java.util.List;

/// Serves the OpenAPI 3.1 description. It is not generated; a test checks it against the routes in
/// both directions.
final class OpenApiRoutes {

    private static final String DOCUMENT = "openapi.json";

    private final ByteBuffer document = Resources.read(DOCUMENT);

    List<Route> routes() {
        return List.of(
                Route.get("/" + DOCUMENT, exchange -> Answer.text("application/json", document)));
    }
}
