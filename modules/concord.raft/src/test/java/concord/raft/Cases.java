package concord.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Runs a check once for each combination of the choices that it makes. A later choice may depend
/// on an earlier one.
public final class Cases {

    /// A check that makes the same choices as long as it gets the same values.
    public interface Check {
        void run(Cases any) throws Exception;
    }

    /// For each choice of the current case, the number of values that are still to come.
    private final List<Integer> remaining = new ArrayList<>();

    private final List<Object> chosen = new ArrayList<>();

    private Cases() {}

    /// Fails with the values of the first case that fails.
    public static void forAll(Check check) {
        Cases cases = new Cases();
        do {
            try {
                check.run(cases);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(e + " in the case " + cases.chosen, e);
            }
        } while (cases.advance());
    }

    private boolean advance() {
        chosen.clear();
        while (!remaining.isEmpty()) {
            int left = remaining.removeLast();
            if (left > 0) {
                remaining.add(left - 1);
                return true;
            }
        }
        return false;
    }

    public <T> T in(List<T> values) {
        if (chosen.size() == remaining.size()) {
            remaining.add(values.size() - 1);
        }
        T value = values.get(values.size() - 1 - remaining.get(chosen.size()));
        chosen.add(value);
        return value;
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final <T> T of(T... values) {
        return in(List.of(values));
    }

    public boolean flag() {
        return of(false, true);
    }

    /// Includes both bounds.
    public int between(int least, int most) {
        return in(IntStream.rangeClosed(least, most).boxed().toList());
    }
}
