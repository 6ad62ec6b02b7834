package concord.core.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import concord.core.ConcordException;
import concord.core.command.Command;
import concord.core.machine.StoreMachine;
import concord.core.request.Attribute;
import concord.core.store.Calls;
import java.time.Duration;
import java.util.OptionalLong;

/// Lets a follower take the scheduled backup that its leader does not, because that has another
/// `backup.interval` or none.
///
/// A member writes the log time into an attribute before it takes a scheduled backup. If that time
/// grows older than a follower's interval, the followers race to replace it, and the winner has the
/// turn. Not thread-safe.
final class BackupTurns {

    private static final String ATTRIBUTE = "backup/begun";

    /// The leader's head start.
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Calls calls;
    private final StoreMachine machine;
    private final Duration interval;
    private final Duration timeout;

    /// What this member has written for a backup that it still owes.
    private Attribute owed = Attribute.UNSET;

    /// The log time at which this member first saw that the backup is overdue.
    private OptionalLong overdueMillis = OptionalLong.empty();

    BackupTurns(Calls calls, StoreMachine machine, Duration interval, Duration timeout) {
        this.calls = calls;
        this.machine = machine;
        this.interval = interval;
        this.timeout = timeout;
    }

    /// Whether a follower should try to [#take] the turn.
    boolean isOpen() {
        long now = calls.engine().timeMillis();
        if (!isOverdue(last(), now) || FirstHistory.isUnwritten(machine)) {
            overdueMillis = OptionalLong.empty();
            return owes();
        }
        overdueMillis = OptionalLong.of(overdueMillis.orElse(now));
        return owes() || now - overdueMillis.getAsLong() >= GRACE.toMillis();
    }

    /// Tells the other members that this one begins a backup.
    ///
    /// @param isLeader whether it goes ahead in any case, as long as the store can be read
    /// @return false if another member was first
    boolean take(boolean isLeader) {
        Attribute last = last();
        long now = calls.engine().timeMillis();
        if (owes() || (!isLeader && !isOverdue(last, now))) {
            return owes();
        }
        Attribute next = last.next(Long.toString(now).getBytes(US_ASCII), false);
        try {
            calls.write(new Command.SetAttribute(ATTRIBUTE, next), reply -> reply, timeout);
        } catch (ConcordException e) {
            if (isLeader || e instanceof ConcordException.ConditionFailed) {
                return isLeader;
            }
            throw e;
        }
        owed = next;
        return true;
    }

    /// Ends this member's turn.
    void done() {
        owed = Attribute.UNSET;
    }

    private boolean owes() {
        return owed.version() > 0 && owed.equals(last());
    }

    private Attribute last() {
        return machine.attributes().get(ATTRIBUTE);
    }

    /// A restore can bring a time that is far ahead, which must not suspend the schedule.
    private boolean isOverdue(Attribute begun, long nowMillis) {
        return begun.version() == 0
                || Math.abs(nowMillis - Long.parseLong(new String(begun.value().bytes(), US_ASCII)))
                        >= interval.toMillis();
    }
}
