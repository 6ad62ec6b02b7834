package concord.simulation;

import java.io.Serializable;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/// The result of one seed.
///
/// @param trace the hash of its schedule and of all committed entries
/// @param millis its virtual duration
/// @param failure the broken invariant; empty if there is none
/// @param unchecked the checks that this seed did not allow, with the reason
/// @param mutants the numbers of the mutants that it has reached
public record Outcome(
        long seed,
        long trace,
        long millis,
        String failure,
        Set<Goal> reached,
        Set<String> unchecked,
        BitSet mutants,
        List<String> timeline)
        implements Serializable {

    boolean isClean() {
        return failure.isEmpty();
    }

    String line() {
        return isClean()
                ? "seed %d ok %016x".formatted(seed, trace)
                : "seed " + seed + " FAILED " + failure.lines().findFirst().orElseThrow();
    }
}
