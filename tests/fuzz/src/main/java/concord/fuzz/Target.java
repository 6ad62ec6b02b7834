package concord.fuzz;

import java.util.List;

/// A parser and what must hold for each of its inputs.
public interface Target {

    /// Valid inputs that the fuzzer starts from.
    List<byte[]> seeds() throws Exception;

    /// Returns if the input is handled well, which includes its proper refusal.
    void accept(byte[] input) throws Exception;

    /// Fails the input unless a property holds.
    static void require(boolean holds, String property) {
        if (!holds) {
            throw new AssertionError("violated: " + property);
        }
    }
}
