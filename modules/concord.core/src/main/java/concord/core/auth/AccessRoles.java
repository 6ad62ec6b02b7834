package concord.core.auth;

import java.util.List;
import java.util.Optional;

/// Manages roles, which are part of the replicated state.
public interface AccessRoles {

    /// Creates a role or replaces its grants. The change applies immediately to every token with
    /// the role.
    ///
    /// @throws concord.core.ConcordException.InvalidRequest if the role is built in
    /// @throws concord.core.ConcordException.ConditionFailed if there are too many roles
    void put(AccessRole role);

    /// Returns the role with the given name, if any.
    Optional<AccessRole> get(String name);

    /// Returns the built-in roles, followed by the custom roles sorted by name.
    List<AccessRole> list();

    /// Removes a role.
    ///
    /// @return whether the role existed
    /// @throws concord.core.ConcordException.InvalidRequest if the role is built in
    /// @throws concord.core.ConcordException.ConditionFailed if the role is assigned to a token
    boolean drop(String name);
}
