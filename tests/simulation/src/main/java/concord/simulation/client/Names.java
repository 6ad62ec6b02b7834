package concord.simulation.client;

import concord.core.Key;
import concord.core.Range;
import concord.simulation.Dice;
import java.util.List;

/// Keys, prefixes and names that equal each other, nest, and touch at their edges.
final class Names {

    /// The prefix of most keys.
    static final String DATA = "data/";

    /// `0` follows `/`, so `data0` is the first key beyond `data/`. A zero byte gives the very next
    /// key.
    private static final List<String> TEXTS =
            List.of(
                    "data",
                    DATA,
                    "data/a",
                    "data/a\0",
                    "data/a/",
                    "data/a/é",
                    "data/a0",
                    "data/b",
                    "data0");

    /// No text, and a prefix whose end needs a carry.
    private static final Key BINARY = Key.of(new byte[] {'d', 'a', 't', 'a', -1});

    private Names() {}

    static Key key(Dice dice) {
        return dice.oneIn(TEXTS.size() + 1) ? BINARY : Key.of(dice.oneOf(TEXTS));
    }

    static String prefix(Dice dice) {
        return dice.oneIn(2) ? DATA : dice.oneOf(TEXTS);
    }

    /// It may be empty, or end before it begins.
    static Range range(Dice dice) {
        return switch (dice.below(4)) {
            case 0 -> Range.prefix(DATA);
            case 1 -> Range.prefix(key(dice).bytes());
            case 2 -> Range.between(key(dice), key(dice));
            default -> Range.closed(key(dice), key(dice));
        };
    }

    /// Mostly the name itself, so that its users contend.
    static String near(String name, Dice dice) {
        return dice.oneIn(4) ? name + dice.oneOf(List.of("/", "/open", "/open", "0")) : name;
    }
}
