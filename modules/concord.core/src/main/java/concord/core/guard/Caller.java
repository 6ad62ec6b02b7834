package concord.core.guard;

import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Range;
import concord.core.auth.Permission;
import concord.core.auth.Token;
import concord.core.machine.AccessTable;
import concord.core.machine.AccessTable.Known;
import concord.core.value.TokenHash;
import org.jspecify.annotations.Nullable;

/// An authenticated caller and its permissions. The token is looked up again whenever tokens or
/// roles change.
///
/// A range is allowed if one grant covers all of it. The result then reveals nothing about other
/// keys, not even their absence.
public final class Caller {

    private final Gate gate;
    private final TokenHash hash;
    private volatile @Nullable Resolved resolved;

    /// The token's grants, and the table in which they were looked up.
    private record Resolved(AccessTable table, Known known) {}

    /// @param gate knows which tokens are valid
    /// @param hash of the token's secret
    Caller(Gate gate, TokenHash hash) {
        this.gate = gate;
        this.hash = hash;
    }

    Gate gate() {
        return gate;
    }

    /// Whether the token is valid.
    boolean isValid() {
        try {
            requireValid();
            return true;
        } catch (ConcordException.Unauthorized e) {
            return false;
        }
    }

    /// @throws ConcordException.Unauthorized when the token is not valid
    void requireValid() {
        var _ = known();
    }

    /// The token.
    ///
    /// @throws ConcordException.Unauthorized when it is not valid
    public Token token() {
        return known().token();
    }

    private Known known() {
        AccessTable table = gate.table();
        Resolved last = resolved;
        if (last == null || last.table() != table) {
            last = new Resolved(table, gate.known(table, hash));
            resolved = last;
        }
        gate.requireAlive(last.known());
        return last.known();
    }

    /// @throws ConcordException.Forbidden when it may not do this with the key
    void require(Permission permission, Key key) {
        Known known = known();
        if (known.grants().stream().noneMatch(grant -> grant.allows(permission, key))) {
            throw forbidden(known, permission, "key '" + key + "'");
        }
    }

    /// @throws ConcordException.Forbidden when it may not do this with every key that a range can
    ///   have
    void require(Permission permission, Range range) {
        Known known = known();
        if (known.grants().stream().noneMatch(grant -> grant.allows(permission, range))) {
            throw forbidden(known, permission, text(range));
        }
    }

    /// @throws ConcordException.Forbidden when it may not do this with any key at all
    void requireSomewhere(Permission permission) {
        Known known = known();
        if (known.grants().stream().noneMatch(grant -> grant.allows(permission))) {
            throw forbidden(known, permission, "any key");
        }
    }

    /// @param what needs it, for the message
    /// @throws ConcordException.Forbidden when it may not do this with all keys
    void requireEverywhere(Permission permission, String what) {
        Known known = known();
        if (!known.mayEverywhere(permission)) {
            throw forbidden(known, permission, "all keys, which " + what + " needs");
        }
    }

    /// @param what needs it, for the message
    /// @throws ConcordException.Forbidden when it is no admin
    void requireAdmin(String what) {
        requireEverywhere(Permission.ADMIN, what);
    }

    boolean mayEverywhere(Permission permission) {
        return known().mayEverywhere(permission);
    }

    private static ConcordException.Forbidden forbidden(
            Known known, Permission permission, String what) {
        Token token = known.token();
        return new ConcordException.Forbidden(
                "token '"
                        + token.name()
                        + "' ("
                        + token.id()
                        + ") has no "
                        + permission
                        + " permission on "
                        + what
                        + "; its roles are "
                        + String.join(", ", token.roles()));
    }

    private static String text(Range range) {
        if (range.from().isEmpty() && range.to().isEmpty()) {
            return "all keys";
        }
        String from = range.from().map(key -> "from '" + key + "' ").orElse("from the first ");
        String to = range.to().map(key -> "to '" + key + "'").orElse("to the last");
        return "all keys " + from + to;
    }
}
