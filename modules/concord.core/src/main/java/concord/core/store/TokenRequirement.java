package concord.core.store;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.command.Command;
import concord.core.machine.AttributeTable;
import concord.core.machine.StoreMachine;
import concord.core.request.Attribute;
import concord.core.request.Changed;
import concord.core.request.Context;

/// The cluster's record that it requires tokens, which no member's settings override (ADR 46).
///
/// @param isEnabledHere whether this member has `auth.enabled`
public record TokenRequirement(Calls calls, StoreMachine machine, boolean isEnabledHere) {

    private static final String ATTRIBUTE = AttributeTable.TOKENS_REQUIRED;

    /// Whether this member requires tokens, by its settings or by the record.
    public boolean holds() {
        return isEnabledHere || isRecorded();
    }

    /// Whether this member has applied the record.
    public boolean isRecorded() {
        return machine.attributes().get(ATTRIBUTE).requiresLogin();
    }

    /// Tries once to record it.
    ///
    /// @throws ConcordException if the cluster cannot be written now
    public void record(Context context) {
        try {
            set(true, context);
        } catch (ConcordException.ConditionFailed e) {
            // another member was first
        }
    }

    Changed lift(Context context) {
        if (isEnabledHere) {
            throw new ConcordException.ConditionFailed(
                    "this member has auth.enabled or a root token in its settings, and would go on"
                            + " requiring tokens. First restart each member with auth.enabled set to"
                            + " false; the cluster stays closed until you repeat this call");
        }
        calls.awaitBarrier(context.reading(Consistency.STRONG));
        if (machine.attributes().all().entrySet().stream()
                .anyMatch(it -> it.getValue().requiresLogin() && !it.getKey().equals(ATTRIBUTE))) {
            throw new ConcordException.ConditionFailed(
                    "etcd's authentication is on too; first run 'etcdctl auth disable'");
        }
        return isRecorded() ? set(false, context) : Changed.DONE;
    }

    private Changed set(boolean isRequired, Context context) {
        Attribute next = machine.attributes().get(ATTRIBUTE).next(new byte[0], isRequired);
        return calls.write(
                new Command.SetAttribute(ATTRIBUTE, next), LocalHandler::changed, context);
    }
}
