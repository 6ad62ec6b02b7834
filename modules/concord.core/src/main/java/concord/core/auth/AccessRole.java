package concord.core.auth;

import concord.core.ConcordException;
import java.util.List;
import java.util.regex.Pattern;

/// A named set of grants that can be assigned to tokens.
///
/// @param name the name
/// @param grants the grants, each evaluated independently
public record AccessRole(String name, List<Grant> grants) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.:-]{0,62}");

    /// The maximum number of grants in a role.
    public static final int GRANTS_MAX = 100;

    /// May do everything.
    public static final AccessRole ADMIN =
            new AccessRole("admin", List.of(Grant.onAll(Permission.ADMIN)));

    /// May read, write and delete all keys.
    public static final AccessRole EDITOR =
            new AccessRole(
                    "editor",
                    List.of(Grant.onAll(Permission.READ, Permission.WRITE, Permission.DELETE)));

    /// May read all keys.
    public static final AccessRole VIEWER =
            new AccessRole("viewer", List.of(Grant.onAll(Permission.READ)));

    /// The built-in roles, which cannot be changed or removed.
    public static final List<AccessRole> BUILT_IN = List.of(ADMIN, EDITOR, VIEWER);

    /// Keeps a copy.
    ///
    /// @throws ConcordException.InvalidRequest if the name is not allowed, or there are no grants
    ///   or too many
    public AccessRole {
        grants = List.copyOf(grants);
        checkName("name of the role", name);
        if (grants.isEmpty() || grants.size() > GRANTS_MAX) {
            throw new ConcordException.InvalidRequest(
                    "role '"
                            + name
                            + "' has "
                            + grants.size()
                            + " grants; it must have 1 to "
                            + GRANTS_MAX);
        }
    }

    /// Returns whether `name` is the name of a built-in role.
    public static boolean isBuiltIn(String name) {
        return BUILT_IN.stream().anyMatch(role -> role.name.equals(name));
    }

    /// @param what the field name for the error message
    static void checkName(String what, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new ConcordException.InvalidRequest(
                    what
                            + " is '"
                            + name
                            + "'; it must be 1 to 63 letters, digits, '_', '.', ':' or '-',"
                            + " beginning with a letter or digit");
        }
    }
}
