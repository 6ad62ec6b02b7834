package concord.reliability.agent;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.Election;
import concord.core.recipe.Lock;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/// Handles the requests of one connection for a lock or a leadership: `acquire`, `check` and
/// `release`. The recipes run in the member's process, so they suffer its faults.
final class HolderCalls implements AutoCloseable {

    private record Hold(long token, BooleanSupplier isHeld, Runnable release) {}

    private final Store store;
    private Optional<Hold> hold = Optional.empty();

    HolderCalls(Store store) {
        this.store = store;
    }

    /// Executes a request. The answer has a `token` if the recipe says that it is held.
    ///
    /// @return false if it is not a holder's request
    boolean execute(JsonNode request, ObjectNode answer) {
        switch (request.path("op").asText()) {
            case "acquire" -> {
                close();
                hold = acquire(request);
            }
            case "release" -> close();
            case "check" -> {}
            default -> {
                return false;
            }
        }
        hold.filter(it -> it.isHeld.getAsBoolean()).ifPresent(it -> answer.put("token", it.token));
        return true;
    }

    private Optional<Hold> acquire(JsonNode request) {
        String name = request.path("name").asText();
        Duration ttl = Duration.ofMillis(request.path("ttl").asLong());
        Duration patience = Duration.ofMillis(request.path("wait").asLong());
        return switch (request.path("recipe").asText()) {
            case "election" ->
                    new Election(store, name, ttl)
                            .campaign("agent", patience)
                            .map(it -> new Hold(it.token(), it::isHeld, it::close));
            case "reentrant" -> reentrant(name, ttl, patience);
            default ->
                    new Lock(store, name, ttl)
                            .acquire(patience)
                            .map(it -> new Hold(it.token(), it::isHeld, it::close));
        };
    }

    /// Holds a lock as Spring Integration's leader election does.
    private Optional<Hold> reentrant(String name, Duration ttl, Duration patience) {
        String identity = UUID.randomUUID().toString();
        var lock = new Lock(store, name, ttl).as(identity).forThreads();
        try {
            if (!lock.tryLock(patience.toNanos(), NANOSECONDS)) {
                return Optional.empty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        Optional<Long> token = Optional.empty();
        try {
            token = token(name, identity);
            return token.map(it -> new Hold(it, () -> heartbeat(lock), () -> unlock(lock)));
        } finally {
            if (token.isEmpty()) {
                unlock(lock);
            }
        }
    }

    /// Reads the token from the holder's key, because the JDK's interface has no place for it.
    private Optional<Long> token(String name, String identity) {
        return store
                .reading(Consistency.EVENTUAL)
                .list(Range.prefix("locks/" + name + "/"))
                .entries()
                .stream()
                .filter(entry -> identity.equals(entry.value().as(String.class)))
                .map(Entry::createRevision)
                .findAny();
    }

    private boolean heartbeat(java.util.concurrent.locks.Lock lock) {
        try {
            if (!lock.tryLock()) {
                return false;
            }
            lock.unlock();
            return true;
        } catch (IllegalStateException lost) {
            return false;
        }
    }

    private static void unlock(java.util.concurrent.locks.Lock lock) {
        try {
            lock.unlock();
        } catch (IllegalStateException lost) {
            // the hold has ended all the same
        }
    }

    /// Releases what is held.
    @Override
    public void close() {
        hold.ifPresent(it -> it.release.run());
        hold = Optional.empty();
    }
}
