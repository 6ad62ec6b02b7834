package concord.core.spi;

import concord.core.Consistency;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// An event that a member reports to its [Observer]s.
public sealed interface Event {

    /// The member is ready to serve.
    ///
    /// @param node its name
    /// @param took the startup time
    record Opened(String node, Duration took) implements Event {}

    /// The member was closed on request.
    ///
    /// @param node its name
    record Closed(String node) implements Event {}

    /// The member stopped itself after a failure that made it unsafe to continue.
    ///
    /// @param node its name
    /// @param reason the failure and the remedy
    /// @param cause the exception
    record Failed(String node, String reason, Throwable cause) implements Event {}

    /// The leader changed or became unknown.
    ///
    /// @param node the reporting member
    /// @param leader the new leader's name; empty if there is none
    /// @param term the Raft term
    record LeaderChanged(String node, String leader, long term) implements Event {}

    /// A write torn by a crash was truncated from the end of the log. It had never been
    /// acknowledged.
    ///
    /// @param segment the log segment
    /// @param offset the offset of the truncation
    /// @param bytes the number of bytes removed
    /// @param copy a copy of the segment before the repair
    record TailRepaired(Path segment, long offset, long bytes, Path copy) implements Event {}

    /// A batch of this member's proposals was committed and applied locally.
    ///
    /// @param proposals the number of proposals
    /// @param nanos the time since the batch was assembled
    record Committed(int proposals, long nanos) implements Event {}

    /// A log entry, proposed by any member, was applied locally.
    ///
    /// @param index its log index
    /// @param commands the number of commands in it
    /// @param nanos the time taken to apply it
    record Applied(long index, int commands, long nanos) implements Event {}

    /// A read finished waiting at its barrier. Reads that do not wait are not reported.
    ///
    /// @param level the consistency level
    /// @param nanos the time waited
    /// @param passed true if the barrier completed, false if the wait was abandoned
    record BarrierPassed(Consistency level, long nanos, boolean passed) implements Event {}

    /// A step of a traced operation ended on this member. Reported only for sampled traces.
    ///
    /// @param node the member
    /// @param step the step
    /// @param trace the parent trace context
    /// @param startNanos the start, by [System#nanoTime]
    /// @param endNanos the end, by the same clock
    /// @param index the related log index, or 0 if there is none
    /// @param passed true if the step completed, false if it was abandoned
    record Traced(
            String node,
            Step step,
            TraceContext trace,
            long startNanos,
            long endNanos,
            long index,
            boolean passed)
            implements Event {}

    /// The traced steps: those of a write in order, then that of a read.
    enum Step {
        /// A proposal waits for its batch to be sent, on the member that received the request.
        PROPOSE,
        /// A batch is replicated until it commits. Reported by the receiving member, and by the
        /// leader if that is a different member.
        COMMIT,
        /// An entry is applied. Reported by the same members as [#COMMIT].
        APPLY,
        /// A read waits until the local state satisfies its consistency level.
        BARRIER
    }

    /// A snapshot was written durably.
    ///
    /// @param file its file
    /// @param index the last log index that it includes
    /// @param bytes its size
    /// @param took the time taken to write it
    record SnapshotWritten(Path file, long index, long bytes, Duration took) implements Event {}

    /// A snapshot could not be written. The log retains the entries that it would have covered.
    ///
    /// @param index the log index of the snapshot
    /// @param cause the failure
    record SnapshotFailed(long index, Throwable cause) implements Event {}

    /// Members have different states at the same log index. Those that differ from the majority
    /// stop; without a majority, an operator must intervene.
    ///
    /// @param node the member that detected the divergence
    /// @param index the log index
    /// @param hashes each member's state hash
    /// @param odd the members that differ from the majority; empty if there is no majority
    record Diverged(String node, long index, Map<String, String> hashes, Set<String> odd)
            implements Event {

        /// Keeps copies.
        public Diverged {
            hashes = Map.copyOf(hashes);
            odd = Set.copyOf(odd);
        }
    }

    /// Disk space is low, and writes are refused until some is freed.
    ///
    /// @param directory the data directory
    /// @param usableBytes the free space
    /// @param neededBytes the required free space
    record DiskFull(Path directory, long usableBytes, long neededBytes) implements Event {}

    /// Disk space has been freed, and writes are accepted again.
    ///
    /// @param directory the data directory
    /// @param usableBytes the free space
    record DiskFreed(Path directory, long usableBytes) implements Event {}

    /// A remote call without a valid token was rejected.
    ///
    /// @param node the member that received it
    /// @param remote the client's address
    /// @param slowed whether the client was throttled after too many failures
    record LoginRefused(String node, String remote, boolean slowed) implements Event {}

    /// The cluster's root token was created.
    ///
    /// @param node the member that created it
    /// @param file the file with its secret, unless the operator supplied the secret
    record RootTokenMade(String node, Optional<Path> file) implements Event {}

    /// A backup was created.
    ///
    /// @param node the member that created it
    /// @param name the file name
    /// @param revision the revision that it contains
    /// @param keys the number of keys
    /// @param bytes the file size
    /// @param took the time taken
    /// @param kept true if the member stores it, false for a download
    record BackupMade(
            String node,
            String name,
            long revision,
            long keys,
            long bytes,
            Duration took,
            boolean kept)
            implements Event {}

    /// A scheduled backup failed and will be retried.
    ///
    /// @param node the member
    /// @param cause the failure
    record BackupFailed(String node, Throwable cause) implements Event {}

    /// Old backups were deleted by the retention policy.
    ///
    /// @param node the member that stored them
    /// @param names their file names
    record BackupsDeleted(String node, List<String> names) implements Event {

        /// Keeps a copy.
        public BackupsDeleted {
            names = List.copyOf(names);
        }
    }

    /// The store was restored from a backup.
    ///
    /// @param node the member that received the request
    /// @param name the file name of the backup
    /// @param backupRevision the revision of the backup
    /// @param revision the store's new revision
    /// @param keys the number of keys
    /// @param took the time taken, from the first byte
    record BackupRestored(
            String node, String name, long backupRevision, long revision, long keys, Duration took)
            implements Event {}

    /// The operator-supplied root token was ignored, because the cluster already had one.
    ///
    /// @param node the member that it was supplied to
    record RootTokenIgnored(String node) implements Event {}

    /// The root token could not be created, so no remote caller can authenticate.
    ///
    /// @param node the member
    /// @param cause the failure
    record RootTokenFailed(String node, Throwable cause) implements Event {}
}
