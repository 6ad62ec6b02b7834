package concord.spring;

import static java.util.stream.Collectors.toMap;

import concord.core.recipe.ConfigValues.Named;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Groups the keys that differ from the applied ones, so that no transaction is applied in part.
final class ConfigChanges {

    private final List<Set<String>> waiting = new ArrayList<>();
    private Map<String, Named> seen;

    /// @param incomplete the keys that the start has applied only in part
    ConfigChanges(List<Named> applied, Set<String> incomplete) {
        this.seen = byKey(applied);
        incomplete.forEach(key -> waiting.add(Set.of(key)));
    }

    static Map<String, Named> byKey(List<Named> keys) {
        return keys.stream().collect(toMap(Named::key, it -> it, (a, b) -> b, HashMap::new));
    }

    /// Returns the groups, the oldest first. Waiting transactions that share a key are one group.
    /// The caller removes those that it has applied.
    List<Set<String>> waiting(Map<String, Named> stored) {
        TreeMap<Long, Set<String>> arrived = new TreeMap<>(Map.of(0L, new TreeSet<>()));
        stored.forEach((key, value) -> {
            if (!value.equals(seen.remove(key))) {
                arrived.computeIfAbsent(value.revision(), it -> new TreeSet<>()).add(key);
            }
        });
        // A deletion has no revision, so it belongs to the newest write that arrives with it.
        arrived.lastEntry().getValue().addAll(seen.keySet());
        seen = new HashMap<>(stored);
        for (Set<String> keys : arrived.values()) {
            waiting.stream().filter(it -> !Collections.disjoint(it, keys)).forEach(keys::addAll);
            waiting.removeIf(keys::containsAll);
            waiting.add(keys);
        }
        waiting.removeIf(Set::isEmpty);
        return waiting;
    }
}
