package concord.core.guard;

import concord.core.Key;
import concord.core.Range;
import concord.core.auth.Permission;
import concord.core.auth.Token;
import concord.core.spi.Principal;

/// The caller of a server that requires no login.
enum Anyone implements Principal {
    INSTANCE;

    @Override
    public Token token() {
        throw new IllegalStateException("an anonymous caller has no token");
    }

    @Override
    public boolean may(Permission permission, Range range) {
        return true;
    }

    @Override
    public boolean may(Permission permission, Key key) {
        return true;
    }

    @Override
    public boolean maySomewhere(Permission permission) {
        return true;
    }
}
