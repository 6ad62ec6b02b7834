package concord.raft.apply;

import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// Carries a log entry through Ratis to [LogMachine] without copying it.
public final class EntryMessage implements Message {

    private final byte[] entry;

    /// @param entry the encoded entry, which the leader stamps in place
    public EntryMessage(byte[] entry) {
        this.entry = entry;
    }

    byte[] entry() {
        return entry;
    }

    @Override
    public ByteString getContent() {
        return UnsafeByteOperations.unsafeWrap(entry);
    }
}
