package concord.core.guard;

import concord.core.ConcordException;
import concord.core.Role;
import concord.core.auth.AccessRole;
import concord.core.command.AccessCommand;
import concord.core.log.QueuedLogger;
import concord.core.machine.StoreMachine;
import concord.core.request.Context;
import concord.core.spi.Engine;
import concord.core.spi.Event;
import concord.core.store.LocalTokens;
import concord.core.value.SecretText;
import concord.core.value.TokenHash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Creates the root token if the cluster has no admin token. Each member tries while it is leader,
/// and the state machine accepts only the first attempt.
public final class RootToken implements AutoCloseable {

    private static final Pattern ALLOWED = Pattern.compile("[\\x21-\\x7e]{32,256}");
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final String node;
    private final StoreMachine machine;
    private final Engine engine;
    private final LocalTokens tokens;
    private final Context context;
    private final Optional<String> given;
    private final Optional<RootTokenFile> file;
    private final Consumer<Event> events;
    private final Thread thread;

    /// Starts trying in the background.
    ///
    /// @param node the member's name
    /// @param machine reports whether an admin exists
    /// @param engine reports leadership
    /// @param tokens creates the token
    /// @param context the timeout for that
    /// @param given the validated secret that the operator supplied, if any
    /// @param file receives a generated secret; with neither, no token is created
    /// @param events receives the outcome
    public RootToken(
            String node,
            StoreMachine machine,
            Engine engine,
            LocalTokens tokens,
            Context context,
            Optional<String> given,
            Optional<RootTokenFile> file,
            Consumer<Event> events) {
        this.node = node;
        this.machine = machine;
        this.engine = engine;
        this.tokens = tokens;
        this.context = context;
        this.given = given;
        this.file = file;
        this.events = events;
        this.thread = Thread.ofVirtual().name("concord-root-token").start(this::run);
    }

    /// Validates an operator-supplied secret, and returns it unless it is a placeholder. A member
    /// that has run before only warns of one, so that it gets through an upgrade.
    ///
    /// @param directory the data directory, before the engine has recorded a cluster in a new one
    /// @throws ConcordException.OpenFailed if it is invalid
    public static Optional<String> checked(String secret, Optional<Path> directory) {
        Optional<String> placeholder = SecretText.placeholder("CONCORD_ROOT_TOKEN", secret);
        if (placeholder.isEmpty()) {
            requireAllowed(secret);
            return Optional.of(secret);
        }
        String advice =
                placeholder.get()
                        + ". Set it to the output of 'openssl rand -hex 32', or name a file in"
                        + " CONCORD_ROOT_TOKEN_FILE. If the cluster has this token already, create"
                        + " another admin token and revoke this one";
        if (directory.filter(it -> Files.exists(it.resolve("cluster"))).isEmpty()) {
            throw new ConcordException.OpenFailed(advice);
        }
        QueuedLogger.named("concord").log(System.Logger.Level.WARNING, "INSECURE: " + advice + ".");
        return Optional.empty();
    }

    private static void requireAllowed(String secret) {
        if (!ALLOWED.matcher(secret).matches()) {
            throw new ConcordException.OpenFailed(
                    "CONCORD_ROOT_TOKEN has "
                            + secret.length()
                            + " characters; it must have 32 to 256 visible ASCII characters and be"
                            + " hard to guess, such as the output of 'openssl rand -hex 32'");
        }
    }

    private void run() {
        if (given.isEmpty() && file.isEmpty()) {
            QueuedLogger.named("concord")
                    .log(
                            System.Logger.Level.INFO,
                            "This in-memory store has no root token, because it has no directory to write"
                                    + " one to. Set CONCORD_ROOT_TOKEN, or create tokens with"
                                    + " access().tokens().");
            return;
        }
        try {
            while (!hasAdmin()) {
                if (engine.status().role() == Role.LEADER && engine.status().problem().isEmpty()) {
                    make();
                } else {
                    Thread.sleep(PAUSE);
                }
            }
            file.ifPresent(it -> it.settle(this::counts));
            if (given.isPresent() && !counts(given.get())) {
                events.accept(new Event.RootTokenIgnored(node));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // interrupted by close()
        } catch (RuntimeException e) {
            events.accept(new Event.RootTokenFailed(node, e));
        }
    }

    /// Returns whether an admin exists in up-to-date state. Stale state could show a former admin,
    /// and this member would then discard its prepared secret as having lost the race.
    private boolean hasAdmin() {
        if (!machine.access().hasAdmin()) {
            return false;
        }
        try {
            tokens.list(context);
            return machine.access().hasAdmin();
        } catch (ConcordException.Unavailable | ConcordException.Timeout e) {
            return false; // there is no leader yet
        }
    }

    private boolean counts(String secret) {
        return machine.access().token(TokenHash.of(secret)) != null;
    }

    private void make() throws InterruptedException {

        // Persist the secret before the token becomes valid, so a crash cannot lose it.
        String secret = given.orElseGet(() -> file.orElseThrow().prepared(LocalTokens::newSecret));
        var command =
                new AccessCommand.CreateToken(
                        "root", TokenHash.of(secret), List.of(AccessRole.ADMIN.name()), 0, true);
        try {
            tokens.create(command, context);
        } catch (ConcordException.ConditionFailed e) {
            return; // another member was first
        } catch (ConcordException e) {
            if (!e.isTransient()) {
                throw e;
            }
            Thread.sleep(PAUSE); // the state will show whether the token was created
            return;
        }
        if (given.isEmpty()) {
            file.ifPresent(it -> it.settle(this::counts));
        }
        events.accept(
                new Event.RootTokenMade(
                        node,
                        given.isPresent() ? Optional.empty() : file.map(RootTokenFile::path)));
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
