package concord.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/// Times a change of the Spring sample's flag, from the start of the console's request until the
/// last instance answers with the new value.
final class FlagDelays {

    private FlagDelays() {}

    static String measure(List<Shop> shops, int changes) throws IOException, InterruptedException {
        List<Long> millis = new ArrayList<>();
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (int change = 1; change <= changes; change++) {
                String url =
                        shops.get(change % shops.size()).endpoint()
                                + "/api/v1/kv/config/shop/sale.percent";
                HttpRequest put =
                        HttpRequest.newBuilder(URI.create(url))
                                .header("Content-Type", "application/json")
                                .PUT(
                                        HttpRequest.BodyPublishers.ofString(
                                                "{\"value\": " + change + "}"))
                                .build();
                long began = System.nanoTime();
                assertEquals(
                        200, http.send(put, HttpResponse.BodyHandlers.discarding()).statusCode());
                for (Shop shop : shops) {
                    while (!shop.call("GET /sale").equals(change + " % off")) {
                        Thread.sleep(1);
                    }
                }
                millis.add((System.nanoTime() - began) / 1_000_000);
            }
        }
        millis.sort(null);
        return "A flag reached all instances in: median %d ms, p99 %d ms, longest %d ms, of %d changes"
                .formatted(
                        millis.get(changes / 2),
                        millis.get(changes * 99 / 100),
                        millis.getLast(),
                        changes);
    }
}
