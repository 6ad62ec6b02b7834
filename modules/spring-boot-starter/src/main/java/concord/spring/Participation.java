package concord.spring;

import static java.lang.System.Logger.Level.WARNING;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.ConcordException;
import concord.core.recipe.Claim;
import concord.core.recipe.Participant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// This instance's part in one election or one group of partitions, through all stops and starts of
/// its context. It is thread-safe.
///
/// | Wanted | The last participant | [#advance] |
/// |---|---|---|
/// | yes | is absent, or has left | joins |
/// | yes | takes part | does nothing |
/// | yes | is leaving | does nothing, so that its work never runs twice at once |
/// | no | is leaving, or has left | does nothing |
final class Participation {

    private static final System.Logger LOG = System.getLogger("concord");

    final Claim.Kind kind;

    private final Runnable check;
    private final Supplier<Participant> join;

    @GuardedBy("this")
    private boolean isChecked;

    private volatile boolean isWanted;
    private volatile @Nullable Participant last;

    /// Why it could not join in the background.
    private volatile @Nullable String refusal;

    /// @param check throws if this instance must not join; it runs until it has passed once
    Participation(Claim.Kind kind, Runnable check, Supplier<Participant> join) {
        this.kind = kind;
        this.check = check;
        this.join = join;
    }

    /// Says whether it is to take part. If not, its work is asked to end. It does not wait for
    /// that, because the caller may be that work.
    void want(boolean wants) {
        isWanted = wants;
        Participant current = last;
        if (!wants && current != null) {
            current.leave();
        }
    }

    /// Joins if that is due, and leaves it for the next call if the store does not answer.
    ///
    /// @return false if the store has not answered
    /// @throws RuntimeException if it is refused
    synchronized boolean advance() {
        try {
            if (!isChecked) {
                check.run();
                isChecked = true;
            }
            Participant before = last;
            if (isWanted && (before == null || before.hasLeft())) {
                Participant joined = join.get();
                last = joined;
                if (!isWanted) {
                    joined.leave();
                }
            }
            refusal = null;
            return true;
        } catch (ConcordException e) {
            if (!e.isTransient()) {
                throw e;
            }
            return false;
        }
    }

    /// Like [#advance], but records and logs a refusal.
    void advanceInBackground() {
        try {
            advance();
        } catch (Throwable e) {
            String why = "This instance cannot join, and retries: " + e;
            if (!why.equals(refusal)) {
                refusal = why;
                LOG.log(WARNING, why);
            }
        }
    }

    /// Waits for the end of one that is no longer wanted.
    void close() {
        Participant leaving;
        synchronized (this) { // a join may be in progress
            leaving = last;
        }
        if (leaving != null) {
            leaving.close();
        }
    }

    Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }
}
