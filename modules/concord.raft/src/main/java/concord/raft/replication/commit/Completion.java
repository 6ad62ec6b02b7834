package concord.raft.replication.commit;

import static concord.core.WriteOutcome.NOT_APPLIED;
import static concord.core.WriteOutcome.UNKNOWN;

import concord.core.ConcordException;
import concord.core.engine.Proposal;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Gives the caller of a proposal its result, or a failure that says whether the write may have
/// taken effect. These methods can run observers, so no lock may be held.
final class Completion {

    private Completion() {}

    /// Whether all callers of a batch block, so that completing it runs no observer.
    static boolean isAwaited(Batch batch) {
        for (Proposal proposal : batch.proposals()) {
            if (!proposal.isAwaited()) {
                return false;
            }
        }
        return true;
    }

    /// Chooses how to complete a batch. Call it on the applying thread, which has the proposals in
    /// its cache. A blocked caller must not wait behind the application's callbacks.
    static Consumer<List<Proposal>> applied(Batch batch) {
        return batch.proposals().stream().anyMatch(Proposal::isAwaited)
                ? Completion::oneByOne
                : Completion::together;
    }

    static void oneByOne(List<Proposal> proposals) {
        for (Proposal proposal : proposals) {
            applied(proposal);
        }
    }

    private static void together(List<Proposal> proposals) {
        if (proposals.isEmpty() || !proposals.getFirst().tryCompleteAll(proposals)) {
            oneByOne(proposals);
        }
    }

    /// Completes a proposal, or fails it if its result cannot be built, as for lack of heap. An
    /// exception must not stop the applying thread, or keep other callers from their results.
    static void applied(Proposal proposal) {
        try {
            proposal.complete();
        } catch (Throwable e) {
            proposal.fail(
                    new ConcordException.Internal("the result of the write could not be built", e));
        }
    }

    /// Fails a proposal whose entry the leader has rejected.
    ///
    /// @param isUnwritten whether no other leader can have received the entry
    static void refused(Proposal proposal, String why, boolean isUnwritten) {
        proposal.fail(
                isUnwritten
                        ? new ConcordException.ValueTooLarge(why).withOutcome(NOT_APPLIED)
                        : new ConcordException.Unavailable(
                                        why + ", but another leader may have accepted it")
                                .withOutcome(UNKNOWN));
    }

    /// Fails a proposal whose entry was skipped by installing another member's snapshot. It cannot
    /// take effect later, but its condition may have failed.
    static void overtaken(Proposal proposal) {
        proposal.fail(
                new ConcordException.Unavailable(
                                "the result of the write is unknown, because this member caught up from a snapshot: a strong read shows whether it has changed anything")
                        .withOutcome(UNKNOWN));
    }

    /// Fails a proposal that has timed out after it was sent. It may still be committed.
    static void timedOut(Proposal proposal) {
        proposal.fail(ConcordException.Timeout.ofWrite(limit(proposal)));
    }

    /// Fails a proposal that has timed out before it was sent.
    ///
    /// @param noLeader the reason to report if there was no connection to a leader
    static void timedOutUnsent(Proposal proposal, boolean isConnected, String noLeader) {
        proposal.fail(
                isConnected
                        ? ConcordException.Timeout.ofUnsentWrite(limit(proposal))
                        : ConcordException.Unavailable.ofUnsentWrite(limit(proposal), noLeader));
    }

    /// Fails a proposal because the member has stopped.
    static void stopped(Proposal proposal, String why, boolean wasSent) {
        proposal.fail(
                new ConcordException.Unavailable(why).withOutcome(wasSent ? UNKNOWN : NOT_APPLIED));
    }

    private static Duration limit(Proposal proposal) {
        return Duration.ofNanos(proposal.limitNanos());
    }
}
