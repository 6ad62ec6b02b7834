package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.PrefixMap;
import concord.core.Value;
import concord.core.WatchedMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// A copy of some keys, as an application has it for its feature flags.
class WatchedMapTest {

    @Test
    void itFollowsChangesAndNotifiesListeners() {
        try (Concord concord = Concord.inMemory()) {
            PrefixMap<Boolean> flags = concord.store().map("flags/", Boolean.class);
            flags.put("old", true);
            List<String> heard = new CopyOnWriteArrayList<>();
            try (WatchedMap<Boolean> copy = flags.watched()) {
                assertEquals(Map.of("old", true), copy.all());
                copy.onChange((_, _) -> {
                    throw new IllegalStateException("of no harm to the copy");
                });
                copy.onChange((name, flag) -> heard.add(name + " " + flag.orElse(null)));
                flags.put("new", false);
                concord.store().put("flags/new", Value.of("no flag"));
                flags.put("new", true);
                flags.remove("old");
                Await.until("the last change", () -> heard.contains("old null"));
                assertEquals(Optional.of(true), copy.get("new"));
                assertEquals(List.of("new false", "new true", "old null"), heard);
            }
        }
    }

    @Test
    void itCatchesUpWhenHistoryIsForgotten() {
        try (Concord concord = Concord.inMemory()) {
            PrefixMap<Integer> numbers = concord.store().map("n/", Integer.class);
            numbers.put("gone", 0);
            try (WatchedMap<Integer> copy = numbers.watched()) {
                for (int i = 0; i < 1_000; i++) {
                    numbers.put("last", i);
                    concord.store().compact(concord.store().put("other", Value.of(i)).revision());
                }
                numbers.remove("gone");
                Await.until("both", () -> copy.all().equals(Map.of("last", 999)));
                assertTrue(copy.get("gone").isEmpty());
            }
        }
    }
}
