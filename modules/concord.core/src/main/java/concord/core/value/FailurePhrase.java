package concord.core.value;

import concord.core.ConcordException;

/// A fixed phrase that identifies one failure among those with the same error code. etcd's API and
/// its probes must tell these apart.
///
/// No type could do that, because these failures travel as an error code and a text: in the stored
/// replies of sessions, in a leader's reply to another member, and in `Status.problem`. So the
/// phrase serves as the code. The module that reports the failure builds its message from the
/// constant, and the module that asks uses the same constant. Never change a phrase, because
/// members of other releases send it too.
public enum FailurePhrase {
    /// A read asks for a revision that the store has not reached.
    FUTURE_REVISION("; the newest is ", false),
    /// A lease has ended or never existed.
    NO_LEASE("there is no lease", true),
    /// A write would exceed the store's memory limit.
    STORE_FULL("the store is full", true),
    /// The free space on the disk is below the reserve.
    DISK_FULL("limits.disk-reserve", false),
    /// A change of members would leave no majority that answers.
    NO_MAJORITY("unhealthy cluster", true),
    /// A learner cannot be promoted before it has caught up.
    LEARNER_BEHIND("no learner at", true),
    /// A member cannot take the address of another.
    ADDRESS_TAKEN("another member has the address", true),
    /// A transaction with this idempotency key was executed, and its result was not kept.
    EXECUTED_BEFORE("; its results were too large to be kept: read the keys", false);

    private final String text;
    private final boolean beginsMessage;

    FailurePhrase(String text, boolean beginsMessage) {
        this.text = text;
        this.beginsMessage = beginsMessage;
    }

    /// Returns the phrase, for the message that reports the failure.
    public String text() {
        return text;
    }

    /// Whether a message reports this failure.
    public boolean isIn(String message) {
        return beginsMessage ? message.startsWith(text) : message.contains(text);
    }

    /// Whether an exception reports this failure.
    public boolean isIn(ConcordException failure) {
        return isIn(String.valueOf(failure.getMessage()));
    }
}
