package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.recipe.LiveConfig;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Local copies follow the stored values, whatever the application's `equals` says.
class LocalCopiesTest {

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    @AfterEach
    void close() {
        concord.close();
    }

    record Customer(int id, String plan) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Customer customer && id == customer.id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    @Test
    void aWatchedMapAnnouncesEachOtherValue() {
        PrefixMap<Customer> customers = store.map("customers/", Customer.class);
        customers.put("a", new Customer(1, "free"));
        List<String> heard = new CopyOnWriteArrayList<>();
        try (WatchedMap<Customer> copy = customers.watched()) {
            copy.onChange(
                    (name, customer) -> heard.add(name + " " + customer.orElseThrow().plan()));
            customers.put("a", new Customer(1, "pro"));
            customers.put("a", new Customer(1, "pro"));
            customers.put("b", new Customer(2, "free"));

            Eventually.await(() -> heard.contains("b free"));
            assertEquals(List.of("a pro", "b free"), heard);
            assertEquals("pro", copy.get("a").orElseThrow().plan());
        }
    }

    @Test
    void aWatchedMapLogsNoValue() {
        try (var warnings = new Warnings();
                var _ = store.map("pins/", Integer.class).watched()) {
            store.put("pins/a", "hunter2");

            warnings.await("'pins/a' keeps its previous value");
            assertEquals(0, warnings.count("hunter2"));
        }
    }

    record Config(Customer owner, Map<String, Integer> rules) {}

    @Test
    void aLiveConfigAnnouncesEachOtherValue() {
        store.put("config/owner", new Customer(1, "free"));
        store.put("config/rules", Value.json("{\"a\":1,\"b\":2}"));
        try (LiveConfig<Config> config = store.liveConfig(Config.class, "config/")) {
            store.put("config/owner", new Customer(1, "pro"));
            Eventually.await(() -> config.get().owner().plan().equals("pro"));

            store.put("config/rules", Value.json("{\"b\":2,\"a\":1}"));
            Eventually.await(
                    () -> List.copyOf(config.get().rules().keySet()).equals(List.of("b", "a")));
        }
    }
}
