package concord.core.snapshot;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/// A section of the replicated state. A snapshot consists of all sections in order, so all state
/// must belong to a section.
public interface SnapshotSection {

    /// Returns the tag that identifies the section in a snapshot. Tags are never reused.
    byte tag();

    /// Captures the section in constant time.
    Saved capture();

    /// Loads this empty section from the output of [Saved#writeTo].
    void load(DataInput in) throws IOException;

    /// A captured section, unaffected by later writes.
    interface Saved {

        /// Serializes the section. Equal states produce identical bytes.
        void writeTo(DataOutput out) throws IOException;

        /// Releases the memory pinned by this capture.
        void release();
    }
}
