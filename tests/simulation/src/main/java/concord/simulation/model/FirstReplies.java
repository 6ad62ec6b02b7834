package concord.simulation.model;

import concord.core.Txn;
import concord.core.command.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The replies of the transactions that had an idempotency key.
public final class FirstReplies {

    private static final Duration KEPT = Duration.ofMinutes(15);

    private record First(Reply reply, Instant time) {}

    private final Map<String, First> byKey = new HashMap<>();

    /// The reply that a retry must get. A store may keep one for longer than it has to.
    Optional<Reply> find(Txn txn, Instant now, Reply real) {
        return txn.idempotencyKey()
                .map(byKey::get)
                .filter(it -> now.isBefore(it.time.plus(KEPT)) || it.reply.equals(real))
                .map(First::reply);
    }

    public void add(Txn txn, Instant now, Reply reply) {
        if (reply instanceof Reply.ToTransact && !txn.onlyReads()) {
            txn.idempotencyKey().ifPresent(it -> byKey.put(it, new First(reply, now)));
        }
    }
}
