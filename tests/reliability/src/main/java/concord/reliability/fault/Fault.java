package concord.reliability.fault;

import java.time.Duration;
import java.util.OptionalInt;

/// A scheduled fault.
///
/// @param kind the kind of fault
/// @param target the member; empty for the leader at that time
/// @param variant selects a variant of the kind
/// @param length the duration
/// @param rest the quiet time afterwards
/// @param joins whether it overlaps the previous fault and is healed with it
public record Fault(
        FaultKind kind,
        OptionalInt target,
        int variant,
        Duration length,
        Duration rest,
        boolean joins) {

    @Override
    public String toString() {
        String who = target.isPresent() ? "n" + target.getAsInt() : "the leader";
        return "%s%s of %s, %d ms".formatted(joins ? "with it " : "", kind, who, length.toMillis());
    }
}
