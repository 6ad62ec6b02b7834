package concord.simulation;

import concord.simulation.weave.Mutants;
import java.io.PrintWriter;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Tries each mutant on seeds that are clean without it, and that reach it. Any other seed would
/// run as it did before.
final class MutationRun {

    private final Mutants mutants;
    private final int tries;
    private final SortedMap<Long, BitSet> reachedBySeed = new ConcurrentSkipListMap<>();
    private final AtomicInteger found = new AtomicInteger();

    /// @param tries the most seeds for one mutant
    MutationRun(Mutants mutants, int tries) {
        this.mutants = mutants;
        this.tries = tries;
    }

    /// Takes the outcome of a seed without a mutant.
    void add(Outcome outcome) {
        if (outcome.isClean()) {
            reachedBySeed.put(outcome.seed(), outcome.mutants());
        }
    }

    /// Prints a line for each mutant.
    ///
    /// @param failures gets the outcome that finds a mutant
    void run(Workers workers, PrintWriter out, PrintWriter err, Consumer<Outcome> failures) {
        List<Integer> numbers = List.copyOf(mutants.byNumber().keySet());
        workers.run(
                numbers.size(),
                () -> true,
                (worker, position) -> {
                    int number = numbers.get((int) position);
                    out.printf(
                            "mutant %d %s: %s%n",
                            number,
                            mutants.byNumber().get(number),
                            verdict(worker, number, failures));
                });
        err.printf("%d mutants, %d found.%n", numbers.size(), found.get());
    }

    private String verdict(WorkerProcess worker, int number, Consumer<Outcome> failures) {
        List<Long> seeds =
                reachedBySeed.entrySet().stream()
                        .filter(it -> it.getValue().get(number))
                        .map(Map.Entry::getKey)
                        .limit(tries)
                        .toList();
        for (long seed : seeds) {
            Outcome outcome = worker.run(seed, number);
            if (!outcome.isClean()) {
                found.incrementAndGet();
                failures.accept(outcome);
                return "found, " + outcome.line();
            }
        }
        return seeds.isEmpty() ? "NOT REACHED" : "SURVIVES " + seeds.size() + " seeds";
    }
}
