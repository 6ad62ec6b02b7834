package concord.reliability.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.reliability.check.Recording;
import concord.reliability.check.Tenures.Tenure;
import concord.reliability.world.Machine;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A client that repeatedly takes a lock or the leadership.
///
/// It holds on until a few writes have succeeded, and asks the recipe before each whether it still
/// holds. A holder that is paused or cut off therefore goes on until the recipe stops it.
final class HolderClient extends Client {

    /// The recipes under test, each with its own lock or election.
    enum Recipe {
        LOCK("lock"),
        /// A lock from `forThreads()`, which is checked by locking it again.
        REENTRANT("reentrant lock"),
        ELECTION("leader");

        private final String label;

        Recipe(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Shorter than most faults.
    private static final int TTL_MILLIS = 2_000;

    private static final int WAIT_MILLIS = 3_000;

    /// Longer than a pause, after which the holder must know that it has lost.
    private static final int PATIENCE_MILLIS = 20_000;

    private static final int WRITE_MILLIS = 300;
    private static final int MOST_WRITES = 8;
    private static final long STEP_NANOS = 100_000_000;

    private final Recipe recipe;
    private final String name;
    private final Supplier<Machine> place;
    private final Recording recording;
    private final RandomGenerator random;

    /// @param place chooses the member for each turn
    HolderClient(
            Recipe recipe,
            String prefix,
            Supplier<Machine> place,
            Recording recording,
            Tally tally,
            RandomGenerator random) {
        super(tally);
        this.recipe = recipe;
        this.name = prefix + recipe;
        this.place = place;
        this.recording = recording;
        this.random = random;
    }

    @Override
    long step() {
        Machine machine = place.get();
        try (Connection connection = Connection.to(machine, PATIENCE_MILLIS)) {
            takeTurn(machine, connection);
        } catch (IOException e) {
            tally.failed(machine, recipe.label, e);
        }
        return STEP_NANOS;
    }

    private void takeTurn(Machine machine, Connection connection) throws IOException {
        long lastQuestion = recording.now();
        JsonNode grant =
                connection.call(
                        Connection.request("acquire")
                                .put("recipe", recipe.toString())
                                .put("name", name)
                                .put("ttl", TTL_MILLIS)
                                .put("wait", WAIT_MILLIS));
        long firstAnswer = recording.now();
        if (!grant.has("token")) {
            String code = grant.path("code").asText();
            if (!Connection.isOk(grant)) {
                tally.refused(recipe.label, code, grant.path("message").asText());
                tally.failed(machine, recipe.label, grant);
            }
            return;
        }
        tally.count(recipe.label, "granted");
        try {
            for (int left = 1 + random.nextInt(MOST_WRITES); left > 0 && !isStopped(); ) {
                left -= Connection.isOk(connection.call(write(machine))) ? 1 : 0;
                LockSupport.parkNanos(STEP_NANOS);
                long question = recording.now();
                if (!connection.call(Connection.request("check")).has("token")) {
                    tally.count(recipe.label, "lost");
                    break;
                }
                lastQuestion = question;
            }
            connection.call(Connection.request("release"));
        } finally {
            long token = grant.path("token").asLong();
            recording.add(new Tenure(name, machine.name(), token, firstAnswer, lastQuestion));
        }
    }

    private ObjectNode write(Machine machine) {
        return Connection.request("put")
                .put("key", "held/" + recipe)
                .put("value", machine.name())
                .put("timeout", WRITE_MILLIS);
    }
}
