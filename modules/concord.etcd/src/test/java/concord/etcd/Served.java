package concord.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationObserver;
import concord.core.spi.Surroundings;
import concord.core.value.Sha256;
import concord.etcd.pb.StoredPassword;
import concord.etcd.pb.StoredUser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/// An embedded store with an etcd port, and a client of its gateway.
///
/// In a request, `'` stands for `"`, and `<text>` for that text in Base64.
final class Served implements AutoCloseable {

    private static final Pattern BYTES = Pattern.compile("<([^>]*)>");

    final Concord concord;
    final Store store;
    final String address;

    /// The administrative operations that observers saw: kind, subject, caller and result.
    final Queue<String> observed = new ConcurrentLinkedQueue<>();

    volatile Optional<String> problem = Optional.empty();
    String token = "";
    String tokenHeader = "Authorization";
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    Served(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("etcd.port", "0");
        settings.put("http.enabled", "false");
        concord =
                Concord.inMemory(
                        Settings.parse(settings), List.of(new Recorder()), Surroundings.REAL);
        store = concord.store();
        address = concord.serve().getFirst();
        call("auth/status", "");
    }

    private final class Recorder implements Observer, OperationObserver {
        @Override
        public Optional<String> problem() {
            return problem;
        }

        @Override
        public void on(Event event) {}

        @Override
        public Optional<OperationObserver> operations() {
            return Optional.of(this);
        }

        @Override
        public boolean hears(OperationKind kind) {
            return kind.nature() == OperationKind.Nature.ADMIN;
        }

        @Override
        public Observation begin(OperationCall call) {
            return end ->
                    observed.add(
                            String.join(
                                    " ",
                                    call.kind().toString(),
                                    call.subject().name().orElse("-"),
                                    call.token().orElse("-"),
                                    end.result()));
        }
    }

    /// Adds a user whose password has fewer iterations than usual, and so is quicker to check.
    void addUser(String name, String password, int iterations) {
        var stored =
                StoredPassword.newBuilder()
                        .setSalt(ByteString.copyFromUtf8("salt of the test"))
                        .setIterations(iterations);
        stored.setVerifier(ByteString.copyFrom(Sha256.of(Passwords.key(password, stored.build()))));
        Node node = new Node(concord);
        Accounts.Table before = new Accounts(node).read(Consistency.STRONG);
        var after =
                before.stored.toBuilder()
                        .putUsers(name, StoredUser.newBuilder().setPassword(stored).build());
        assertTrue(node.replace(Accounts.ATTRIBUTE, before.attribute, after.build().toByteArray()));
    }

    static JsonNode json(String text) {
        return Value.json(expanded(text)).json();
    }

    private static String expanded(String text) {
        return BYTES.matcher(text.replace('\'', '"'))
                .replaceAll(it ->
                        '"'
                                + Base64.getEncoder()
                                        .encodeToString(
                                                it.group(1).getBytes(StandardCharsets.UTF_8))
                                + '"');
    }

    static byte[] bytes(JsonNode base64) {
        return Base64.getDecoder().decode(base64.asText());
    }

    /// All values of a field of bytes, as text.
    static List<String> texts(JsonNode response, String field) {
        return response.findValues(field).stream()
                .map(it -> new String(bytes(it), StandardCharsets.UTF_8))
                .toList();
    }

    private <T> HttpResponse<T> post(
            String path, String body, HttpResponse.BodyHandler<T> handler) {
        var request =
                HttpRequest.newBuilder(URI.create(address + "/v3/" + path))
                        .header(tokenHeader, token)
                        .timeout(Duration.ofMinutes(1))
                        .POST(HttpRequest.BodyPublishers.ofString(expanded(body)));
        return http.sendAsync(request.build(), handler).join();
    }

    /// The HTTP status and the body of a page.
    String get(String path) {
        var request = HttpRequest.newBuilder(URI.create(address + path)).build();
        HttpResponse<String> response = http.sendAsync(request, BodyHandlers.ofString()).join();
        return response.statusCode() + " " + response.body();
    }

    JsonNode call(String path, String body) {
        HttpResponse<String> response = post(path, body, BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response.body());
        return Value.json(response.body()).json();
    }

    /// The HTTP status and the message of a call that fails.
    String error(String path, String body) {
        HttpResponse<String> response = post(path, body, BodyHandlers.ofString());
        JsonNode error = Value.json(response.body()).json();
        assertEquals(
                response.statusCode() != 200,
                error.findPath("code").isValueNode(),
                response.body());
        return response.statusCode() + " " + error.findPath("message").asText();
    }

    Iterator<JsonNode> stream(String path, String body) {
        return post(path, body, BodyHandlers.ofLines())
                .body()
                .map(it -> Value.json(it).json().required("result"))
                .iterator();
    }

    @Override
    public void close() {
        http.shutdownNow();
        concord.close();
    }
}
