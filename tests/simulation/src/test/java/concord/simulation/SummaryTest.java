package concord.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SummaryTest {

    private static boolean passes(int seeds, Set<RareState> reached) {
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
    void onlyALongRunMustReachEveryRareState() {
        Set<RareState> allButOne = EnumSet.complementOf(EnumSet.of(RareState.LOCK_LOST));
        assertTrue(passes(100, allButOne));
        assertFalse(passes(2_000, allButOne));
        assertTrue(passes(2_000, EnumSet.allOf(RareState.class)));
    }
}
