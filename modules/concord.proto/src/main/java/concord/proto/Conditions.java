package concord.proto;

import concord.core.Comparison;
import concord.core.Condition;
import concord.core.Predicate;
import concord.core.Value;
import concord.proto.v1.NumberCondition;
import concord.proto.v1.RangeCondition;
import concord.proto.v1.ValueCondition;
import java.util.Optional;

/// Conditions of writes and of transactions.
public final class Conditions {

    private Conditions() {}

    /// A condition as a message; empty for the one that always holds.
    public static Optional<concord.proto.v1.Condition> message(Condition condition) {
        var message = concord.proto.v1.Condition.newBuilder();
        return switch (condition) {
            case Condition.Always always -> Optional.empty();
            case Condition.Exists(boolean present) ->
                    Optional.of(message.setPresent(present).build());
            case Condition.Numbered numbered ->
                    Optional.of(message.setNumber(number(numbered)).build());
            case Condition.Valued(var comparison, var operand) ->
                    Optional.of(message.setValue(value(comparison, operand)).build());
            case Condition.Bytewise(var comparison, var operand) ->
                    Optional.of(message.setBytewise(value(comparison, operand)).build());
            case Condition.UpTo(var end, var each) -> {
                var range = RangeCondition.newBuilder().setEach(message(each).orElseThrow());
                end.ifPresent(key -> range.setEnd(Entries.bytes(key)));
                yield Optional.of(message.setUpTo(range).build());
            }
            case Condition.Where(var predicate) ->
                    Optional.of(message.setWhere(predicate.toJson()).build());
        };
    }

    private static ValueCondition.Builder value(Comparison comparison, Value operand) {
        return ValueCondition.newBuilder()
                .setComparison(Names.message(comparison))
                .setOperand(Entries.message(operand));
    }

    private static NumberCondition number(Condition.Numbered numbered) {
        return NumberCondition.newBuilder()
                .setTarget(
                        switch (numbered.target()) {
                            case VERSION -> NumberCondition.Target.TARGET_VERSION;
                            case MOD_REVISION -> NumberCondition.Target.TARGET_MOD_REVISION;
                            case CREATE_REVISION -> NumberCondition.Target.TARGET_CREATE_REVISION;
                            case LEASE -> NumberCondition.Target.TARGET_LEASE;
                        })
                .setComparison(Names.message(numbered.comparison()))
                .setOperand(numbered.operand())
                .build();
    }

    /// Converts a condition field; an absent one always holds.
    static Condition condition(boolean present, concord.proto.v1.Condition condition) {
        return present ? condition(condition) : Condition.ALWAYS;
    }

    /// The condition that a message has.
    public static Condition condition(concord.proto.v1.Condition condition) {
        return switch (condition.getKindCase()) {
            case PRESENT -> condition.getPresent() ? Condition.PRESENT : Condition.ABSENT;
            case NUMBER -> number(condition.getNumber());
            case VALUE ->
                    new Condition.Valued(
                            Names.comparison(condition.getValue().getComparison()),
                            Entries.value(condition.getValue().getOperand()));
            case BYTEWISE ->
                    new Condition.Bytewise(
                            Names.comparison(condition.getBytewise().getComparison()),
                            Entries.value(condition.getBytewise().getOperand()));
            case UP_TO -> {
                RangeCondition range = condition.getUpTo();
                yield new Condition.UpTo(
                        Entries.key(range.hasEnd(), range.getEnd()), condition(range.getEach()));
            }
            case WHERE -> new Condition.Where(Predicate.parse(condition.getWhere()));
            case KIND_NOT_SET ->
                    throw Unknown.request(
                            "condition is empty; set one of present, number, value and where");
        };
    }

    private static Condition number(NumberCondition number) {
        Condition.Target target =
                switch (number.getTarget()) {
                    case TARGET_VERSION -> Condition.Target.VERSION;
                    case TARGET_MOD_REVISION -> Condition.Target.MOD_REVISION;
                    case TARGET_CREATE_REVISION -> Condition.Target.CREATE_REVISION;
                    case TARGET_LEASE -> Condition.Target.LEASE;
                    case TARGET_UNSPECIFIED, UNRECOGNIZED ->
                            throw Unknown.request(
                                    "target of a condition is missing; it must be the version, the"
                                            + " mod or create revision, or the lease");
                };
        return new Condition.Numbered(
                target, Names.comparison(number.getComparison()), number.getOperand());
    }
}
