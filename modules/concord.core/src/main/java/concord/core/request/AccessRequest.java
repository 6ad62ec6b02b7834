package concord.core.request;

import concord.core.auth.AccessRole;
import concord.core.auth.IssuedToken;
import concord.core.auth.Secrets;
import concord.core.auth.Token;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Requests about tokens and roles.
public sealed interface AccessRequest<R> extends Request<R> {

    /// Creates a token.
    ///
    /// @param ttl its time to live; empty if it never expires
    record CreateToken(String name, List<String> roles, Optional<Duration> ttl)
            implements AccessRequest<IssuedToken> {

        /// Keeps a copy.
        public CreateToken {
            roles = List.copyOf(roles);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.TOKEN_CREATE;
        }

        @Override
        public Subject subject() {
            return Subject.named(name);
        }
    }

    /// Describes a token, named by its id or its secret.
    record GetToken(String id) implements AccessRequest<Optional<Token>> {
        @Override
        public OperationKind kind() {
            return OperationKind.TOKEN_GET;
        }

        @Override
        public Subject subject() {
            return Subject.named(Secrets.id(id));
        }
    }

    /// Describes all tokens.
    record ListTokens() implements AccessRequest<List<Token>> {
        @Override
        public OperationKind kind() {
            return OperationKind.TOKEN_LIST;
        }
    }

    /// Revokes a token, named by its id or its secret.
    record RevokeToken(String id) implements AccessRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.TOKEN_REVOKE;
        }

        @Override
        public Subject subject() {
            return Subject.named(Secrets.id(id));
        }
    }

    /// Makes or changes a role.
    record PutRole(AccessRole role) implements AccessRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.ROLE_PUT;
        }

        @Override
        public Subject subject() {
            return Subject.named(role.name());
        }
    }

    /// Describes a role.
    record GetRole(String name) implements AccessRequest<Optional<AccessRole>> {
        @Override
        public OperationKind kind() {
            return OperationKind.ROLE_GET;
        }

        @Override
        public Subject subject() {
            return Subject.named(name);
        }
    }

    /// Describes all roles.
    record ListRoles() implements AccessRequest<List<AccessRole>> {
        @Override
        public OperationKind kind() {
            return OperationKind.ROLE_LIST;
        }
    }

    /// Removes a role.
    record DropRole(String name) implements AccessRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.ROLE_DROP;
        }

        @Override
        public Subject subject() {
            return Subject.named(name);
        }
    }
}
