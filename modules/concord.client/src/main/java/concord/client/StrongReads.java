package concord.client;

import static concord.proto.v1.Consistency.CONSISTENCY_EVENTUAL;
import static concord.proto.v1.Consistency.CONSISTENCY_STRONG;

import concord.proto.v1.BatchGetRequest;
import concord.proto.v1.Consistency;
import concord.proto.v1.GetRequest;
import concord.proto.v1.InfoRequest;
import concord.proto.v1.ListIndexesRequest;
import concord.proto.v1.ListLeasesRequest;
import concord.proto.v1.LookupRequest;
import concord.proto.v1.QueryRequest;
import concord.proto.v1.RangeRequest;
import concord.proto.v1.WatchRequest;

/// Makes a read strong, unless its caller has asked for an eventual one. That lets a client read
/// its own writes after it has moved to another connection.
///
/// Fallback for 0.7.0: its servers read at the level `leader` by default. This class goes together
/// with [concord.client.policy.Attempt#mayLackOwnWrites].
final class StrongReads {

    private StrongReads() {}

    /// Returns the strong form of a read, and any other request as it is.
    @SuppressWarnings("unchecked") // a builder keeps the type of its message
    static <Q> Q of(Q request) {
        return (Q) strong(request);
    }

    private static Object strong(Object request) {
        return switch (request) {
            case BatchGetRequest it ->
                    it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            case GetRequest it -> it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            case InfoRequest it ->
                    it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            case ListIndexesRequest it ->
                    it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            case ListLeasesRequest it ->
                    it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            case LookupRequest it ->
                    it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            case QueryRequest it ->
                    it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            case RangeRequest it ->
                    it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            case WatchRequest it ->
                    it.toBuilder().setConsistency(raise(it.getConsistency())).build();
            default -> request;
        };
    }

    private static Consistency raise(Consistency level) {
        return level == CONSISTENCY_EVENTUAL ? level : CONSISTENCY_STRONG;
    }
}
