package concord.reliability.check;

import concord.testkit.Linearizability.Model;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A sequential model of a few keys. Every call is a set of comparisons, writes and reads. All
/// written values are unique.
public final class Cells implements Model<Map<String, String>, Cells.Ask, Cells.Told> {

    /// Marks an absent key.
    public static final String ABSENT = "";

    /// In a comparison, matches any existing value.
    public static final String PRESENT = "*";

    /// The input of a call.
    ///
    /// @param compares the values required for the writes to take effect
    /// @param writes the new value of each key
    /// @param reads the keys to read, as of before the writes
    public record Ask(Map<String, String> compares, Map<String, String> writes, Set<String> reads) {

        /// Keeps copies.
        public Ask {
            compares = Map.copyOf(compares);
            writes = Map.copyOf(writes);
            reads = Set.copyOf(reads);
        }
    }

    /// The output of a call.
    ///
    /// @param done whether all comparisons held
    /// @param seen the values that were read
    public record Told(boolean done, Map<String, String> seen) {

        /// Keeps a copy.
        public Told {
            seen = Map.copyOf(seen);
        }
    }

    @Override
    public Map<String, String> initial() {
        return Map.of();
    }

    @Override
    public Optional<Map<String, String>> step(
            Map<String, String> state, Ask input, Optional<Told> output) {
        boolean holds =
                input.compares.entrySet().stream()
                        .allMatch(it -> holds(state, it.getKey(), it.getValue()));
        if (output.isPresent() && !fits(state, holds, output.get())) {
            return Optional.empty();
        }
        if (!holds || input.writes.isEmpty()) {
            return Optional.of(state);
        }
        Map<String, String> next = new HashMap<>(state);
        next.putAll(input.writes);
        return Optional.of(Map.copyOf(next));
    }

    private static boolean holds(Map<String, String> state, String key, String wanted) {
        String value = state.getOrDefault(key, ABSENT);
        return wanted.equals(PRESENT) ? !value.equals(ABSENT) : wanted.equals(value);
    }

    private static boolean fits(Map<String, String> state, boolean holds, Told told) {
        return told.done == holds
                && told.seen.entrySet().stream()
                        .allMatch(it ->
                                state.getOrDefault(it.getKey(), ABSENT).equals(it.getValue()));
    }
}
