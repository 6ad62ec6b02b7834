package concord.web.grpc;

import concord.core.Cluster;
import concord.core.Concord;
import concord.core.Store;
import concord.core.auth.Access;
import concord.proto.Names;
import concord.proto.v1.Consistency;
import concord.web.grpc.wire.Call;
import concord.web.http.LeaderCheck;

/// Applies a call's identity, deadline and consistency to the member. Services obtain their store
/// only through this class.
final class CallResolver {

    private final Concord concord;

    CallResolver(Concord concord) {
        this.concord = concord;
    }

    /// Returns the caller's view of the member.
    Access access(Call call) {
        call.check();
        return concord.admit(call.token(), call.arrival());
    }

    /// Returns the store, with the call's deadline as its timeout.
    Store store(Call call) {
        Store store = access(call).store();
        return call.remaining().map(store::timeout).orElse(store);
    }

    /// Returns the store, with the call's deadline and the given read consistency.
    Store store(Call call, Consistency consistency) {
        Store store = store(call);
        return Names.consistency(consistency).map(store::reading).orElse(store);
    }

    /// Returns the check for a new watch that requires a leader.
    LeaderCheck leaderCheck() {
        return new LeaderCheck(concord);
    }

    /// Returns the cluster membership API.
    Cluster cluster(Call call) {
        return access(call).cluster();
    }
}
