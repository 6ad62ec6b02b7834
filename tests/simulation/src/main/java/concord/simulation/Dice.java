package concord.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The random choices of a scenario.
public record Dice(SplittableRandom random) {

    public Dice(long seed) {
        this(new SplittableRandom(seed));
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean oneIn(int times) {
        return below(times) == 0;
    }

    public int oneOf(int... choices) {
        return choices[below(choices.length)];
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /// One of the last few, since older ones are mostly gone.
    public <T> T oneOfTheLast(List<T> choices) {
        return oneOf(choices.subList(Math.max(0, choices.size() - 3), choices.size()));
    }

    public <T> Optional<T> anyOf(Stream<T> choices) {
        return Optional.of(choices.toList()).filter(it -> !it.isEmpty()).map(this::oneOf);
    }

    /// Leaves out about half of the choices, and repeats some of the others. A rare state often
    /// needs much of a few faults, and none of the rest.
    public <T> List<T> mix(List<T> choices) {
        List<T> mix = new ArrayList<>(List.of(oneOf(choices)));
        choices.forEach(it -> mix.addAll(Collections.nCopies(oneOf(0, 0, 1, 3), it)));
        return mix;
    }
}
