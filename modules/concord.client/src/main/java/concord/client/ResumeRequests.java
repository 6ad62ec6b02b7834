package concord.client;

import concord.proto.v1.Consistency;
import concord.proto.v1.LookupRequest;
import concord.proto.v1.QueryRequest;
import concord.proto.v1.RangeRequest;
import java.util.Optional;

/// Builds the requests that resume interrupted streams.
final class ResumeRequests {

    private ResumeRequests() {}

    /// Resumes a range. The new server may lag behind the previous one, so it must first catch up
    /// to the revision.
    static Optional<RangeRequest> of(RangeRequest asked, ResumableEntries.Progress progress) {
        var rest = asked.toBuilder().setRevision(progress.revision());
        rest.setConsistency(Consistency.CONSISTENCY_STRONG);
        int left = asked.getLimit() - progress.count();
        if (asked.hasLimit()) {
            rest.setLimit(left);
        }
        if (progress.count() > 0) {
            rest.setAfter(progress.last());
        }
        return asked.hasLimit() && left <= 0 ? Optional.empty() : Optional.of(rest.build());
    }

    /// Resumes a query.
    static Optional<QueryRequest> of(QueryRequest asked, ResumableEntries.Progress progress) {
        var rest = asked.toBuilder().setRevision(progress.revision());
        rest.setConsistency(Consistency.CONSISTENCY_STRONG);
        int left = asked.getLimit() - progress.count();
        if (asked.hasLimit()) {
            rest.setLimit(left);
        }
        if (progress.count() > 0) {
            rest.setAfter(progress.last()).setOffset(0);
        }
        return asked.hasLimit() && left <= 0 ? Optional.empty() : Optional.of(rest.build());
    }

    /// Resumes an index lookup, which is not in key order.
    static Optional<LookupRequest> of(LookupRequest asked, ResumableEntries.Progress progress) {
        return Optional.of(
                asked.toBuilder()
                        .setRevision(progress.revision())
                        .setConsistency(Consistency.CONSISTENCY_STRONG)
                        .setOffset(progress.count())
                        .build());
    }
}
