package concord.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SummaryTest {

    private static boolean passes(int seeds, Set<Goal> reached) {
        Summary summary = new Summary(_ -> {});
        LongStream.range(0, seeds)
                .forEach(it ->
                        summary.add(
                                it,
                                new Outcome(
                                        it, 0, 0, "", reached, Set.of(), new BitSet(), List.of())));
        return summary.finish(new PrintWriter(Writer.nullWriter()));
    }

    @Test
    void onlyALongRunMustReachEveryRareStateAndBound() {
        for (Goal missed : List.<Goal>of(RareState.LOCK_LOST, Bound.QUEUE_SLOTS)) {
            Set<Goal> others = new HashSet<>(Goal.all());
            others.remove(missed);
            assertTrue(passes(100, others));
            assertFalse(passes(2_000, others));
        }
        assertTrue(passes(2_000, Set.copyOf(Goal.all())));
    }
}
