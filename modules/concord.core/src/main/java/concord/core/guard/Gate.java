package concord.core.guard;

import concord.core.ConcordException;
import concord.core.machine.AccessTable;
import concord.core.machine.AccessTable.Known;
import concord.core.machine.StoreMachine;
import concord.core.value.TokenHash;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Validates tokens. Every check consults the member's current state, so a revocation takes effect
/// as soon as the member applies it.
///
/// Watches can be idle for days, so they are rechecked whenever tokens or roles change.
public final class Gate {

    private final StoreMachine machine;
    private final Supplier<Instant> clock;
    private final Set<GuardedWatcher> watchers = ConcurrentHashMap.newKeySet();

    /// The table that watchers were last checked against. Apply thread only.
    private AccessTable told;

    /// @param clock log time
    public Gate(StoreMachine machine, Supplier<Instant> clock) {
        this.machine = machine;
        this.clock = clock;
        this.told = machine.access();
        machine.onApplied(this::applied);
    }

    /// Returns the current tokens and roles.
    AccessTable table() {
        return machine.access();
    }

    /// Looks up a token and its grants.
    ///
    /// @throws ConcordException.Unauthorized if the token is unknown
    Known known(AccessTable table, TokenHash hash) {
        @Nullable Known known = table.token(hash);
        if (known == null) {
            throw invalid();
        }
        return known;
    }

    /// @throws ConcordException.Unauthorized if a token has expired
    void requireAlive(Known known) {
        if (!known.isAliveAt(clock.get())) {
            throw invalid();
        }
    }

    private static ConcordException.Unauthorized invalid() {
        return new ConcordException.Unauthorized(
                "the token is invalid: it is mistyped, has expired or was revoked; ask an admin for"
                        + " a new one");
    }

    void add(GuardedWatcher watcher) {
        watchers.add(watcher);
    }

    void remove(GuardedWatcher watcher) {
        watchers.remove(watcher);
    }

    private void applied() {
        AccessTable now = machine.access();
        if (now != told) {
            told = now;
            if (!watchers.isEmpty()) {
                Thread.ofVirtual()
                        .name("concord-gate")
                        .start(() -> watchers.forEach(GuardedWatcher::checkAgain));
            }
        }
    }
}
