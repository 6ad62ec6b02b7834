package concord.core.query;

import concord.core.ConcordException;

/// Limits the computation of one request. A unit is about the time to parse one byte of JSON.
///
/// The limit grows with the store, so that a request may always pass over all of it a few times. It
/// refuses only a product: many tests, or a large pattern, times many or large entries.
///
/// A command is charged only for what all members agree on. The limit and the charges are part of
/// the command format. Not thread-safe.
public final class CostBudget {

    /// The charge for visiting a key.
    public static final int KEY_UNITS = 16;

    /// The passes that make a document of a raw value: one validates, and one minifies.
    public static final int RAW_PASSES = 2;

    private static final long BASE_UNITS = 128L << 20;
    private static final long UNITS_PER_KEY = 1_024;
    private static final long UNITS_PER_BYTE = 4;

    /// A read holds up no other request, so it may do this many times as much as a command.
    private static final int READ_FACTOR = 16;

    /// A read lets other virtual threads run after this many units.
    private static final long TURN_UNITS = 1 << 20;

    private final boolean isRead;
    private long left;

    private CostBudget(long left, boolean isRead) {
        this.left = left;
        this.isRead = isRead;
    }

    /// No limit, until [#begin] sets one.
    public static CostBudget unlimited() {
        return new CostBudget(Long.MAX_VALUE, false);
    }

    /// The limit of a read in a store of this size.
    public static CostBudget ofRead(long keys, long bytes) {
        return new CostBudget(READ_FACTOR * limit(keys, bytes), true);
    }

    /// Starts the limit of a command in a store of this size.
    public void begin(long keys, long bytes) {
        left = limit(keys, bytes);
    }

    private static long limit(long keys, long bytes) {
        return BASE_UNITS + UNITS_PER_KEY * keys + UNITS_PER_BYTE * bytes;
    }

    /// Charges what is about to be done.
    ///
    /// @throws ConcordException.InvalidRequest if it exceeds the limit
    public void spend(long units) {
        if (units > left) {
            left = -1;
            throw new ConcordException.InvalidRequest(
                    "the request needs too much computation, and changed nothing: it applies too"
                            + " many tests, or too large a pattern, to too much data. Narrow it with a"
                            + " prefix or an index, or split it");
        }
        if (isRead && left / TURN_UNITS != (left - units) / TURN_UNITS) {
            letOthersRun();
        }
        left -= units;
    }

    /// Whether [#spend] has refused.
    public boolean isExceeded() {
        return left < 0;
    }

    /// Virtual threads are not preempted, so a few long reads would occupy all carriers.
    @SuppressWarnings("ThreadPriorityCheck")
    static void letOthersRun() {
        if (Thread.currentThread().isVirtual()) {
            Thread.yield();
        }
    }
}
