package concord.core.spi;

import concord.core.Member;
import concord.core.Status;
import concord.core.audit.AuditCounts;
import java.util.List;
import java.util.Optional;

/// A snapshot of a member's statistics, intended for polling every few seconds.
///
/// @param status the member's status
/// @param oldestRevision the oldest available revision
/// @param historyRevisions the number of revisions in the history
/// @param historyBytes the estimated memory used by the history
/// @param expiredKeys the number of keys expired since the state was last loaded
/// @param watchers the number of open watches
/// @param watchLag the lag of the slowest watch, in revisions
/// @param audit the audit counters, if auditing is enabled
/// @param members the leader's view of the members; empty on other members
public record Vitals(
        Status status,
        long oldestRevision,
        long historyRevisions,
        long historyBytes,
        long expiredKeys,
        int watchers,
        long watchLag,
        Optional<AuditCounts> audit,
        List<Member> members) {

    /// Keeps a copy of the list.
    public Vitals {
        members = List.copyOf(members);
    }
}
