package concord.core.store;

import static concord.core.WriteOutcome.APPLIED;

import concord.core.ConcordException;
import concord.core.Lifetime;
import concord.core.auth.IssuedToken;
import concord.core.auth.Secrets;
import concord.core.auth.Token;
import concord.core.command.AccessCommand;
import concord.core.command.Reply;
import concord.core.machine.AccessTable.Known;
import concord.core.machine.StoreMachine;
import concord.core.request.AccessRequest;
import concord.core.request.Changed;
import concord.core.request.Context;
import concord.core.value.Redaction;
import concord.core.value.TokenHash;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Executes requests about tokens.
///
/// @param calls proposes the writes
/// @param machine holds the tokens
/// @param clock log time
/// @param wallClock ends a token at its date, although log time may stand still or be far ahead
public record LocalTokens(
        Calls calls, StoreMachine machine, Supplier<Instant> clock, InstantSource wallClock) {

    private static final int SECRET_BYTES = 32;

    private static final Comparator<Token> AS_THEY_WERE_MADE =
            Comparator.comparing(Token::createdAt).thenComparing(Token::id);

    /// A new secret of 32 random bytes.
    public static String newSecret() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return Redaction.SECRET_PREFIX
                + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    IssuedToken create(AccessRequest.CreateToken request, Context context) {
        String secret = newSecret();
        long ttlMillis = request.ttl().map(Lifetime::checked).map(Duration::toMillis).orElse(0L);
        long dateMillis = ttlMillis == 0 ? 0 : wallClock.millis() + ttlMillis;
        var command =
                new AccessCommand.CreateToken(
                        request.name(),
                        TokenHash.of(secret),
                        request.roles(),
                        ttlMillis,
                        false,
                        dateMillis);
        Token token = create(command, context);
        if (!token.id().equals(command.hash().id())) { // the session's record of an earlier attempt
            throw new ConcordException.Unavailable(
                            "token "
                                    + token.id()
                                    + " was created, but the response with its secret was lost: revoke it,"
                                    + " and create another")
                    .withOutcome(APPLIED);
        }
        return new IssuedToken(token, secret);
    }

    /// Makes a token whose secret is known already.
    public Token create(AccessCommand.CreateToken command, Context context) {
        return calls.write(command, reply -> ((Reply.Tokened) reply).token(), context);
    }

    Optional<Token> get(String id, Context context) {
        calls.awaitBarrier(context);
        return machine.access().token(Secrets.id(id)).filter(this::isValid).map(this::shown);
    }

    /// All tokens that are valid.
    public List<Token> list(Context context) {
        calls.awaitBarrier(context);
        return machine.access().tokens().values().stream()
                .filter(this::isValid)
                .map(this::shown)
                .sorted(AS_THEY_WERE_MADE)
                .toList();
    }

    /// Whether a token has neither expired in log time nor reached its date.
    public boolean isValid(Known known) {
        return known.isAliveAt(clock.get())
                && (known.dateMillis() == 0 || wallClock.millis() < known.dateMillis());
    }

    /// Describes a token. If its date comes first, the expiry is the log time of that date.
    public Token shown(Known known) {
        Token token = known.token();
        if (known.dateMillis() == 0) {
            return token;
        }
        Instant date = clock.get().plusMillis(known.dateMillis() - wallClock.millis());
        return token.expiresAt()
                        .filter(date.plus(LocalHandler.SMALLEST_CLOCK_GAP)::isBefore)
                        .isEmpty()
                ? token
                : new Token(
                        token.id(),
                        token.name(),
                        token.roles(),
                        token.createdAt(),
                        Optional.of(date));
    }

    Changed revoke(String id, Context context) {
        return calls.write(
                new AccessCommand.RevokeToken(Secrets.id(id)), LocalHandler::changed, context);
    }
}
