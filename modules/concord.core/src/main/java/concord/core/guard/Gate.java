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

/// Knows which tokens are valid. It looks into the member's state at every question, so that a
/// token is invalid from the moment the member has applied that it is revoked.
///
/// Watches wait for days and ask nothing meanwhile: they are told when tokens or roles change.
public final class Gate {

    private final StoreMachine machine;
    private final Supplier<Instant> clock;
    private final Set<GuardedWatcher> watchers = ConcurrentHashMap.newKeySet();

    /// What the watchers know of; on the thread that applies.
    private AccessTable told;

    /// @param clock log time
    public Gate(StoreMachine machine, Supplier<Instant> clock) {
        this.machine = machine;
        this.clock = clock;
        this.told = machine.access();
        machine.onApplied(this::applied);
    }

    /// All tokens and roles, as they are now.
    AccessTable table() {
        return machine.access();
    }

    /// What a token is allowed by a table.
    ///
    /// @throws ConcordException.Unauthorized when it is not in there
    Known known(AccessTable table, TokenHash hash) {
        @Nullable Known known = table.token(hash);
        if (known == null) {
            throw invalid();
        }
        return known;
    }

    /// @throws ConcordException.Unauthorized when a token has expired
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
