package concord.core.guard;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.auth.Token;
import concord.core.request.Context;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.store.Calls;
import concord.core.value.TokenHash;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;

/// Lets callers in that show a valid token, and tells of the others.
///
/// @param node the member's name
/// @param calls wait for what the leader knows
/// @param context how long they may take
/// @param gate knows which tokens are valid
/// @param limit slows down callers without a valid one
/// @param rate slows down those that have one
/// @param observer hears of the former
public record Logins(
        String node,
        Calls calls,
        Context context,
        Gate gate,
        LoginLimit limit,
        TokenRate rate,
        Observer observer) {

    /// The caller that has a token.
    ///
    /// @throws ConcordException.Unauthorized when it is not valid
    public Caller as(String secret) {
        return valid(new Caller(gate, TokenHash.of(secret)));
    }

    private Caller valid(Caller caller) {
        if (!caller.isValid()) {
            // It may have been made a moment ago, through a member that is ahead of this one.
            calls.awaitBarrier(context.reading(Consistency.LEADER));
            caller.requireValid();
        }
        return caller;
    }

    /// A caller from outside. Its call is not yet counted.
    ///
    /// @throws ConcordException.Unauthorized when it shows no token, or an invalid one
    /// @throws ConcordException.Overloaded when it has done so too often
    public Caller admit(Optional<String> secret, SocketAddress remote) {
        Optional<Caller> caller = secret.map(it -> new Caller(gate, TokenHash.of(it)));
        if (caller.isPresent() && caller.get().isValid()) {
            return caller.get();
        }
        if (!limit.take(remote)) {
            observer.on(new Event.LoginRefused(node, host(remote), true));
            throw new ConcordException.Overloaded(
                    "too many calls from "
                            + host(remote)
                            + " had no valid token; try again in a second");
        }
        try {
            return valid(caller.orElseThrow(Logins::missing));
        } catch (ConcordException.Unauthorized e) {
            observer.on(new Event.LoginRefused(node, host(remote), false));
            throw e;
        }
    }

    /// Counts a call of somebody who was let in.
    ///
    /// @throws ConcordException.Overloaded when he calls more often than a token may
    public void count(Token token) {
        rate.take(token);
    }

    private static ConcordException.Unauthorized missing() {
        return new ConcordException.Unauthorized(
                "there is no token, and this server requires one (auth.enabled is on): send it as"
                        + " 'Authorization: Bearer ccd_…'");
    }

    private static String host(SocketAddress remote) {
        return remote instanceof InetSocketAddress inet ? inet.getHostString() : remote.toString();
    }
}
