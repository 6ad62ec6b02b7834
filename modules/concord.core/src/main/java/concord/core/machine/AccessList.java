package concord.core.machine;

import concord.core.snapshot.SnapshotSection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Instant;

/// The snapshot section for tokens and roles. Single writer, concurrent readers.
final class AccessList implements SnapshotSection {

    private volatile AccessTable table = AccessTable.EMPTY;

    /// When the next token expires, or [Version#NEVER].
    private long earliest = Version.NEVER;

    private long heldBytes;

    /// Returns the current table. Thread-safe.
    AccessTable table() {
        return table;
    }

    void set(AccessTable now) {
        earliest = now.earliest();
        heldBytes = now.heldBytes();
        table = now;
    }

    /// Estimates the memory used by the table.
    long heldBytes() {
        return heldBytes;
    }

    /// When the next token expires, or [Version#NEVER].
    long earliest() {
        return earliest;
    }

    /// Removes the tokens that have expired at a log time.
    void expire(long time) {
        if (earliest <= time) {
            set(table.aliveAt(Instant.ofEpochMilli(time)));
        }
    }

    @Override
    public byte tag() {
        return 8;
    }

    @Override
    public Saved capture() {
        AccessTable then = table;
        return new Saved() {
            @Override
            public void writeTo(DataOutput out) throws IOException {
                AccessFormat.write(then, out);
            }

            @Override
            public void release() {}
        };
    }

    @Override
    public void load(DataInput in) throws IOException {
        set(AccessFormat.read(in));
    }
}
