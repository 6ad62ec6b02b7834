package concord.proto;

import concord.core.Comparison;
import concord.core.Consistency;
import concord.core.Outcome;
import concord.core.Role;
import java.util.Optional;

/// Enums.
public final class Names {

    private Names() {}

    /// Converts a consistency to protobuf; empty means the server's default.
    public static concord.proto.v1.Consistency message(Optional<Consistency> level) {
        return level.map(it ->
                        switch (it) {
                            case EVENTUAL -> concord.proto.v1.Consistency.CONSISTENCY_EVENTUAL;
                            case LEADER -> concord.proto.v1.Consistency.CONSISTENCY_LEADER;
                            case STRONG -> concord.proto.v1.Consistency.CONSISTENCY_STRONG;
                        })
                .orElse(concord.proto.v1.Consistency.CONSISTENCY_UNSPECIFIED);
    }

    /// Converts a consistency from protobuf.
    public static Optional<Consistency> consistency(concord.proto.v1.Consistency level) {
        return switch (level) {
            case CONSISTENCY_UNSPECIFIED -> Optional.empty();
            case CONSISTENCY_EVENTUAL -> Optional.of(Consistency.EVENTUAL);
            case CONSISTENCY_LEADER -> Optional.of(Consistency.LEADER);
            case CONSISTENCY_STRONG -> Optional.of(Consistency.STRONG);
            case UNRECOGNIZED ->
                    throw Unknown.request(
                            "consistency is unknown; it must be eventual," + " leader or strong");
        };
    }

    /// How a value or a number is compared.
    public static concord.proto.v1.Comparison message(Comparison comparison) {
        return switch (comparison) {
            case EQUAL -> concord.proto.v1.Comparison.COMPARISON_EQUAL;
            case NOT_EQUAL -> concord.proto.v1.Comparison.COMPARISON_NOT_EQUAL;
            case LESS -> concord.proto.v1.Comparison.COMPARISON_LESS;
            case LESS_OR_EQUAL -> concord.proto.v1.Comparison.COMPARISON_LESS_OR_EQUAL;
            case GREATER -> concord.proto.v1.Comparison.COMPARISON_GREATER;
            case GREATER_OR_EQUAL -> concord.proto.v1.Comparison.COMPARISON_GREATER_OR_EQUAL;
        };
    }

    /// Converts a comparison from protobuf.
    public static Comparison comparison(concord.proto.v1.Comparison comparison) {
        return switch (comparison) {
            case COMPARISON_UNSPECIFIED, COMPARISON_EQUAL -> Comparison.EQUAL;
            case COMPARISON_NOT_EQUAL -> Comparison.NOT_EQUAL;
            case COMPARISON_LESS -> Comparison.LESS;
            case COMPARISON_LESS_OR_EQUAL -> Comparison.LESS_OR_EQUAL;
            case COMPARISON_GREATER -> Comparison.GREATER;
            case COMPARISON_GREATER_OR_EQUAL -> Comparison.GREATER_OR_EQUAL;
            case UNRECOGNIZED -> throw Unknown.request("comparison is unknown");
        };
    }

    /// The outcome of a write as a message.
    public static concord.proto.v1.Outcome message(Outcome outcome) {
        return switch (outcome) {
            case DONE -> concord.proto.v1.Outcome.OUTCOME_DONE;
            case NOT_FOUND -> concord.proto.v1.Outcome.OUTCOME_NOT_FOUND;
            case CONDITION_FAILED -> concord.proto.v1.Outcome.OUTCOME_CONDITION_FAILED;
        };
    }

    /// Converts an outcome from protobuf.
    public static Outcome outcome(concord.proto.v1.Outcome outcome) {
        return switch (outcome) {
            case OUTCOME_DONE -> Outcome.DONE;
            case OUTCOME_NOT_FOUND -> Outcome.NOT_FOUND;
            case OUTCOME_CONDITION_FAILED -> Outcome.CONDITION_FAILED;
            case OUTCOME_UNSPECIFIED, UNRECOGNIZED -> throw Unknown.answer("an outcome");
        };
    }

    /// A member's role as a message.
    public static concord.proto.v1.Role message(Role role) {
        return switch (role) {
            case LEADER -> concord.proto.v1.Role.ROLE_LEADER;
            case FOLLOWER -> concord.proto.v1.Role.ROLE_FOLLOWER;
            case CANDIDATE -> concord.proto.v1.Role.ROLE_CANDIDATE;
            case LEARNER -> concord.proto.v1.Role.ROLE_LEARNER;
            case STOPPED -> concord.proto.v1.Role.ROLE_STOPPED;
        };
    }

    /// Converts a role from protobuf.
    public static Role role(concord.proto.v1.Role role) {
        return switch (role) {
            case ROLE_LEADER -> Role.LEADER;
            case ROLE_FOLLOWER -> Role.FOLLOWER;
            case ROLE_CANDIDATE -> Role.CANDIDATE;
            case ROLE_LEARNER -> Role.LEARNER;
            case ROLE_STOPPED -> Role.STOPPED;
            case ROLE_UNSPECIFIED, UNRECOGNIZED -> throw Unknown.answer("a role");
        };
    }
}
