package concord.simulation;

import java.util.List;

/// The parts of a process that hold something on behalf of a call, or of another member.
public enum Holder {
    DISPATCHER("concord/core/watch/WatchDispatcher", "size byKey byPrefix others"),
    GATE("concord/core/guard/Gate", "watchers"),
    PINS("concord/core/machine/Pins", "counts"),
    LEASE("concord/core/recipe/KeptLease", "end renewal expiry"),
    RECIPES("concord/core/recipe/RecipeRuntime", "queues"),
    WAITERS("concord/core/recipe/Waiters", "threads"),
    QUEUE_MIRROR("concord/core/hold/QueueMirror", "watcher"),
    SLOTS("concord/core/recipe/QueueSlots", "line"),
    LANE("concord/core/recipe/Lane", "running waiting"),
    UPDATES("concord/core/recipe/Updates", "waiting"),
    BUDGET("concord/raft/replication/commit/PendingBudget", "bytes growth"),
    BACKLOG("concord/raft/replication/commit/Backlog", "sealed openProposals"),
    BATCHES("concord/raft/replication/commit/InFlightBatches", "batches bytes sent"),
    READS("concord/raft/replication/read/AppliedIndex", "waiters"),
    ROUNDS("concord/raft/replication/read/RequestCoalescer", "current joined wanted"),
    INCOMING_CALLS("concord/raft/peer/IncomingCalls", "questions waitingBytes"),
    TRANSACTIONS("org/apache/ratis/server/impl/TransactionManager", "contexts"),
    ELECTION_TIMER("org/apache/ratis/server/impl/FollowerState", ""),
    KEY_WATCH("concord/core/recipe/KeyWatch", ""),
    OUTGOING_CALLS("concord/raft/peer/OutgoingCalls", ""),
    APPENDER("concord/raft/replication/net/Appender", "");

    private final String type;
    private final String fields;

    Holder(String type, String fields) {
        this.type = type;
        this.fields = fields;
    }

    /// The name of its class file.
    public String type() {
        return type;
    }

    /// The fields that are empty, zero, null or done while no call is in progress.
    public List<String> fields() {
        return fields.isEmpty() ? List.of() : List.of(fields.split(" "));
    }
}
