package concord.core.spi;

import concord.core.ConcordException;
import concord.core.Settings;

/// How much memory the state may take. Every member holds all of it, so the smallest of all
/// members' bounds count.
///
/// They are held against a change before it is proposed, never while it is applied: members that
/// know different bounds for a moment still have the same state.
///
/// @param storeBytes for all but the history, `limits.store-max-bytes`
/// @param historyBytes for the history, `history.max-bytes`
public record MemoryBounds(long storeBytes, long historyBytes) {

    private static final long MIB = 1 << 20;

    /// Those of one member.
    public static MemoryBounds of(Settings settings) {
        return new MemoryBounds(
                settings.get(Settings.STORE_MAX_BYTES), settings.get(Settings.HISTORY_MAX_BYTES));
    }

    /// These where no member's store may hold more than that: the history has as much less.
    public MemoryBounds within(long smallest) {
        return smallest >= storeBytes
                ? this
                : new MemoryBounds(
                        smallest, (long) ((double) smallest / storeBytes * historyBytes));
    }

    /// Refuses what does not fit.
    ///
    /// @param heldBytes how much the store holds, [Machine#heldBytes]
    /// @param moreBytes how much is to be added
    /// @throws ConcordException.Overloaded with what to do
    public void check(long heldBytes, long moreBytes) {
        if (heldBytes + moreBytes > storeBytes) {
            throw new ConcordException.Overloaded(
                    "the store is full: its data uses "
                            + heldBytes / MIB
                            + " MiB of memory, this write needs "
                            + (moreBytes + MIB - 1) / MIB
                            + " more, and the limit is "
                            + storeBytes / MIB
                            + " (limits.store-max-bytes). Nothing was written. Delete keys (deletes"
                            + " are always accepted), or give all members more heap, such as"
                            + " CONCORD_JAVA_OPTS=-Xmx2g");
        }
    }
}
