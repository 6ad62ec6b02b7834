package concord.core.request;

import concord.core.Cluster;
import concord.core.Member;
import concord.core.Status;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests about a member and its cluster.
public sealed interface MemberRequest<R> extends Request<R> {

    /// Reads the member's status.
    record GetStatus() implements MemberRequest<Status> {
        @Override
        public @Nullable OperationKind kind() {
            return null;
        }
    }

    /// The time that keys expire by.
    record GetTime() implements MemberRequest<Instant> {
        @Override
        public @Nullable OperationKind kind() {
            return null;
        }
    }

    /// Which cluster it is.
    record GetIdentity() implements MemberRequest<Cluster.Identity> {
        @Override
        public @Nullable OperationKind kind() {
            return null;
        }
    }

    /// Lists the members.
    record ListMembers() implements MemberRequest<List<Member>> {
        @Override
        public OperationKind kind() {
            return OperationKind.CLUSTER_MEMBERS;
        }
    }

    /// Adds a member.
    record Add(String id, String address) implements MemberRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.CLUSTER_ADD;
        }

        @Override
        public Subject subject() {
            return Subject.named(id);
        }
    }

    /// Removes a member.
    record Remove(String id) implements MemberRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.CLUSTER_REMOVE;
        }

        @Override
        public Subject subject() {
            return Subject.named(id);
        }
    }

    /// Replaces a member by another one.
    record Replace(String id, String newId, String address) implements MemberRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.CLUSTER_REPLACE;
        }

        @Override
        public Subject subject() {
            return Subject.named(id);
        }
    }

    /// Makes a member the leader.
    record Transfer(String id) implements MemberRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.CLUSTER_TRANSFER;
        }

        @Override
        public Subject subject() {
            return Subject.named(id);
        }
    }

    /// Compares the members' states.
    record CompareStates() implements MemberRequest<Cluster.StateHashes> {
        @Override
        public OperationKind kind() {
            return OperationKind.CLUSTER_COMPARE;
        }
    }
}
