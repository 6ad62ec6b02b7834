package concord.core.guard;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.auth.Token;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Enforces `limits.token-rate` on this member, with a burst of one second's calls. A runaway
/// client throttles only its own token.
public final class TokenRate {

    private final int perSecond;
    private final Optional<KeyedRateLimiter> limiter;

    /// @param perSecond the calls per second, or 0 for unlimited
    /// @param nanoTime a monotonic clock
    public TokenRate(int perSecond, LongSupplier nanoTime) {
        this.perSecond = perSecond;
        this.limiter =
                perSecond == 0
                        ? Optional.empty()
                        : Optional.of(new KeyedRateLimiter(perSecond, perSecond, nanoTime));
    }

    /// Counts a call.
    ///
    /// @throws ConcordException.Overloaded if there were too many
    void take(Token token) {
        if (limiter.isPresent() && !limiter.get().take(token.id())) {
            throw new ConcordException.Overloaded(
                    "token '"
                            + token.name()
                            + "' ("
                            + token.id()
                            + ") calls this member more often than "
                            + perSecond
                            + " times a second ("
                            + Settings.TOKEN_RATE.name()
                            + "); nothing was done, try again later or less often");
        }
    }
}
