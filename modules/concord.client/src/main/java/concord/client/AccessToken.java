package concord.client;

import concord.core.ConcordException;
import concord.core.value.SecretText;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A client's access token, which may be replaced while the client runs. Thread-safe.
///
/// While its source fails, as a file does briefly during its replacement, the last token stays in
/// use. The source may block, so only a caller's thread asks it.
final class AccessToken implements ClientInterceptor {

    static final AccessToken NONE = new AccessToken("", null, Duration.ZERO);

    /// The token of a call. A call without this option gets the last known one.
    static final CallOptions.Key<String> OPTION = CallOptions.Key.create("concord-token");

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private static final Pattern VALID = Pattern.compile("[\\x21-\\x7e]+");
    private static final Duration BETWEEN_READS = Duration.ofSeconds(1);
    private static final String NAME = "the client's token";

    private final @Nullable Supplier<String> source;
    private final long pauseNanos;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    // A race may bring the previous token back, but only until the next read or refusal.
    private volatile String last;
    private volatile @Nullable Long readNanos;

    private AccessToken(String first, @Nullable Supplier<String> source, Duration pause) {
        this.last = first;
        this.source = source;
        this.pauseNanos = pause.toNanos();
    }

    static AccessToken of(String secret) {
        return new AccessToken(checked(secret), null, Duration.ZERO);
    }

    static AccessToken of(Supplier<String> source) {
        return new AccessToken(checked(source.get()), source, Duration.ZERO);
    }

    /// A pipe is read only once, since a second read would block or find nothing.
    static AccessToken of(Path file) {
        Supplier<String> source = () -> SecretText.read(NAME, file);
        return new AccessToken(
                checked(source.get()), Files.isRegularFile(file) ? source : null, BETWEEN_READS);
    }

    private static String checked(@Nullable String secret) {
        if (secret == null || !VALID.matcher(secret).matches()) {
            throw new ConcordException.InvalidRequest(
                    "token is empty or contains spaces or non-ASCII characters; pass it exactly"
                            + " as it was issued");
        }
        // Not refused: a cluster may have such a root token, and it takes that to revoke it.
        SecretText.placeholder("The client's token", secret)
                .ifPresent(it -> warn(it + ". Pass the token itself, or name its file."));
        return secret;
    }

    private static void warn(String text) {
        System.getLogger("concord").log(Level.WARNING, text);
    }

    boolean isReplaceable() {
        return source != null;
    }

    /// Returns the token for a new call, or empty text if the client has none.
    String current(long now) {
        Long read = readNanos;
        if (source == null || (read != null && now - read < pauseNanos)) {
            return last;
        }
        readNanos = now;
        return newest();
    }

    /// Like [#current], but asks the source in any case.
    String newest() {
        if (source != null) {

            try {
                String secret = source.get();
                if (!last.equals(secret)) {
                    last = checked(secret);
                }
                hasWarned.set(false);
            } catch (Throwable e) {
                if (!hasWarned.getAndSet(true)) {
                    // The message of an application's exception may quote the secret.
                    Object why = e instanceof ConcordException ? e.getMessage() : e.getClass();
                    warn("The client keeps its last token, because it gets no new one: " + why);
                }
            }
        }
        return last;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        @Nullable String chosen = options.getOption(OPTION);
        String secret = chosen == null ? last : chosen;
        if (secret.isEmpty()) {
            return next.newCall(method, options);
        }
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> answers, Metadata headers) {
                headers.put(AUTHORIZATION, "Bearer " + secret);
                super.start(answers, headers);
            }
        };
    }
}
