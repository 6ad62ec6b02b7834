package concord.etcd;

import concord.core.Consistency;
import concord.core.Range;
import concord.core.request.Attribute;
import concord.core.request.KeyRequest;
import concord.core.request.ProtocolRequest;
import java.nio.ByteBuffer;

/// Compaction as etcd defines it.
///
/// After compacting at a revision, etcd still serves that revision's events, while Concord keeps
/// only its state. So the store is compacted one revision less, and an attribute records the
/// revision that was asked for.
final class Compaction {

    private static final String ATTRIBUTE = "etcd/compacted";

    private final Node node;

    Compaction(Node node) {
        this.node = node;
    }

    void compact(Client client, long revision) {
        EtcdError.FUTURE_REVISION.throwIf(revision > client.ask(new ProtocolRequest.GetRevision()));
        Attribute last;
        do {
            last = node.attribute(ATTRIBUTE, Consistency.EVENTUAL);
            EtcdError.COMPACTED.throwIf(revision <= revision(last));
            client.ask(new KeyRequest.Compact(Math.max(0, revision - 1)));
        } while (!node.replace(
                ATTRIBUTE, last, ByteBuffer.allocate(Long.BYTES).putLong(revision).array()));
    }

    /// The revision of the last requested compaction, or -1.
    long revision(Consistency level) {
        return revision(node.attribute(ATTRIBUTE, level));
    }

    private static long revision(Attribute attribute) {
        return attribute.version() == 0 ? -1 : attribute.value().buffer().getLong();
    }

    /// Returns a range at one of etcd's revisions, where 0 is the newest. The store rejects it if
    /// that revision is compacted, but only when it is read: a transaction may take the other
    /// branch.
    Range at(Range range, long revision, Consistency level) {
        return revision <= 0 ? range : range.at(revision < revision(level) ? 0 : revision);
    }
}
