package concord.core.recipe;

import concord.core.Key;
import concord.core.Txn;
import concord.core.hold.Background;
import concord.core.hold.Fence;
import concord.core.hold.GroupMember;
import concord.core.hold.Share.Owned;
import concord.core.hold.Supervisor;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// One ownership of one of the [Partitions], as its [PartitionWork] sees it. It is thread-safe.
///
/// @since 0.8.0
public final class Partition {

    /// The number of failures in a row after which the partition is given up.
    private static final int ATTEMPTS = 3;

    final Owned owned;
    final KeptLease lease;
    final Supervisor supervisor;

    private final GroupMember member;

    Partition(GroupMember member, KeptLease lease, Owned owned, Background clocks, Duration ttl) {
        this.member = member;
        this.lease = lease;
        this.owned = owned;
        this.supervisor = new Supervisor(clocks, key(), lease::isHeld, ttl);
    }

    private Key key() {
        return member.group().key(owned.partition());
    }

    /// Returns the partition's number, from 0 to the count less one.
    public int number() {
        return owned.partition();
    }

    /// Returns the fencing token, which is greater than that of every previous owner of this
    /// partition unless the store has lost its data: see [Lock].
    public long token() {
        return owned.token();
    }

    /// Returns whether the work may go on. It turns false when the partition is to move, and after
    /// a loss as [Lock.Held#isHeld] does. Once false, it stays false.
    public boolean isHeld() {
        return supervisor.isHeld();
    }

    /// Starts a transaction that succeeds only while this ownership lasts, as [Lock.Held#fence]
    /// does. In a planned move, it lasts until the work has returned, and the work can write its
    /// last checkpoint with it even if it has been interrupted.
    public Txn fence() {
        return Fence.of(key(), token());
    }

    void start(PartitionWork work, Consumer<Throwable> report) {
        supervisor.start(
                "concord-partition " + this, () -> work.run(this), ATTEMPTS, report, this::handOn);
    }

    /// Releases the partition from the thread of its work, so that the next owner need not wait for
    /// the assignment's next step. After a failure, the assignment must first leave the group.
    private void handOn() {
        try {
            if (supervisor.hasEnded() && supervisor.failure().isEmpty() && lease.isHeld()) {
                Thread.interrupted();
                var _ = member.release(List.of(owned));
            }
        } catch (Throwable e) {
            // the assignment tries again
        }
    }

    /// Returns the group's name and the number, such as `relay/7`.
    @Override
    public String toString() {
        return member.group().name() + "/" + number();
    }
}
