package concord.core.property;

import concord.core.Lifetime;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The choices that all generators make.
public record Choices(RandomGenerator random) {

    /// They nest and are neighbours. The last two have another order in UTF-8 than in UTF-16.
    private static final List<String> NAMES =
            List.of("a", "a/", "a/a", "a0", "a\0", "aa", "A", "é", "\uffff", "\uD83D\uDE00");

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean oneIn(int chances) {
        return below(chances) == 0;
    }

    public <T> T oneOf(List<T> all) {
        return all.get(below(all.size()));
    }

    @SafeVarargs
    public final <T> T oneOf(T... all) {
        return all[below(all.length)];
    }

    public <T> Optional<T> maybe(T value) {
        return oneIn(2) ? Optional.of(value) : Optional.empty();
    }

    /// A short text. Keys, indexes and all else that has a name share these.
    public String name() {
        return oneOf(NAMES);
    }

    /// A name that sometimes has exactly this many bytes, and fewer characters.
    public String name(int maxBytes) {
        return oneIn(8) ? "a".repeat(maxBytes % 2) + "é".repeat(maxBytes / 2) : name();
    }

    /// Most are multiples of ten, so that deadlines meet each other and the time of an entry.
    public long ttlMillis() {
        return oneIn(8) ? oneOf(1L, 11L, Lifetime.LONGEST_TTL.toMillis()) : 10L * (1 + below(12));
    }
}
