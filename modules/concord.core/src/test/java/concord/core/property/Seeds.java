package concord.core.property;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Checks a property with consecutive seeds and reports the seed of a failure.
///
/// `-Dseed=` sets the first seed of every sequence, and `-Dseeds=` its length.
public final class Seeds {

    private static final long FIRST = first();

    private Seeds() {}

    /// A property that must hold for all generated inputs.
    @FunctionalInterface
    public interface Property {
        void check(RandomGenerator random) throws Exception;
    }

    /// Checks a property for this many seeds.
    public static void each(int count, Property property) {
        for (long seed = FIRST; seed < FIRST + Integer.getInteger("seeds", count); seed++) {
            try {
                property.check(new SplittableRandom(seed));
            } catch (Throwable e) {
                throw new AssertionError("It fails for -Dseed=" + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /// Prints the seed up front, in case a test terminates the JVM.
    private static long first() {
        String given = System.getProperty("seed", "");
        long seed =
                given.isEmpty()
                        ? new SplittableRandom().nextLong(1_000_000_000)
                        : Long.parseLong(given);
        System.out.println("Random tests begin with -Dseed=" + seed);
        return seed;
    }
}
