package concord.simulation.weave;

import java.util.BitSet;

/// Turns one [Mutant] on for a seed, and notes which ones the seed reaches.
public final class MutantSwitch {

    /// The number for a run without a mutant.
    public static final int NONE = 0;

    private static final BitSet REACHED = new BitSet();
    private static int on = NONE;

    private MutantSwitch() {}

    public static void turnOn(int number) {
        on = number;
        REACHED.clear();
    }

    /// The hook in front of each mutant.
    public static boolean isOn(int number) {
        REACHED.set(number);
        return number == on;
    }

    public static BitSet reached() {
        return (BitSet) REACHED.clone();
    }
}
