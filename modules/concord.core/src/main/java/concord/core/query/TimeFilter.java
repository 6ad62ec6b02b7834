package concord.core.query;

import concord.core.Comparison;
import concord.core.Condition;
import concord.core.Predicate;
import concord.core.Value;
import concord.core.query.TimeValue.Kind;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Compares stored values, given as [Canonical] encodings, with operands that are times (ADR 44).
public final class TimeFilter {

    private interface OfValue {
        Verdict on(byte[] encoded);
    }

    private interface OfDay {
        boolean mayHold(TimeValue day);
    }

    private final OfValue ofValue;
    private final OfDay ofDay;

    private TimeFilter(OfValue ofValue, OfDay ofDay) {
        this.ofValue = ofValue;
        this.ofDay = ofDay;
    }

    /// Whether a condition compares with a time.
    public static boolean isIn(Condition condition) {
        return switch (condition) {
            case Condition.Always always -> false;
            case Condition.Exists exists -> false;
            case Condition.Numbered numbered -> false;
            case Condition.Bytewise bytewise -> false;
            case Condition.Valued(var comparison, var operand) -> of(comparison, operand) != null;
            case Condition.Where(var predicate) -> isIn(predicate);
            case Condition.UpTo(var end, var each) -> isIn(each);
        };
    }

    /// Whether a predicate compares with a time.
    public static boolean isIn(Predicate predicate) {
        return switch (predicate) {
            case Predicate.Compare it -> of(it.comparison(), it.operand()) != null;
            case Predicate.In in -> anyOf(in.values()) != null;
            case Predicate.Contains contains -> anyOf(List.of(contains.part())) != null;
            case Predicate.Exists exists -> false;
            case Predicate.StartsWith startsWith -> false;
            case Predicate.And(var all) -> all.stream().anyMatch(it -> isIn(it));
            case Predicate.Or(var any) -> any.stream().anyMatch(it -> isIn(it));
            case Predicate.Not(var other) -> isIn(other);
            case Predicate.IncludingRaw(var whole) -> isIn(whole);
        };
    }

    private static @Nullable TimeValue time(Value operand) {
        boolean mayBeTime = operand.isJson() && operand.length() <= 1_024;
        return mayBeTime ? TimeValue.of(Canonical.of(operand)) : null;
    }

    /// Whether a value is a time that no other text resembles. `2024-01` and `10:30` may also be
    /// the number of an invoice or of a verse.
    static boolean isSurelyTime(Value operand) {
        TimeValue time = time(operand);
        return time != null && time.kind() != Kind.MONTH && time.kind() != Kind.TIME;
    }

    /// Returns the test of a comparison, or null if comparing the encodings gives its result.
    static @Nullable TimeFilter of(Comparison comparison, Value operand) {
        if (comparison == Comparison.EQUAL || comparison == Comparison.NOT_EQUAL) {
            TimeFilter equal = anyOf(List.of(operand));
            return equal == null || comparison == Comparison.EQUAL
                    ? equal
                    : new TimeFilter(it -> equal.on(it).not(), day -> true);
        }
        TimeValue time = time(operand);
        if (time == null) {
            return null;
        }
        byte[] text = Canonical.of(operand);
        boolean isSure = isSurelyTime(operand);
        OfValue test =
                encoded -> {
                    if (encoded[0] != Canonical.TEXT) {
                        return Verdict.NO;
                    }
                    TimeValue whole = TimeValue.of(encoded);
                    TimeValue stored = whole == null ? TimeValue.dayOf(encoded) : whole;
                    if (stored != null) {
                        return verdict(stored.order(time), comparison);
                    }
                    return isSure
                            ? Verdict.UNKNOWN
                            : Verdict.of(comparison.holds(Arrays.compareUnsigned(encoded, text)));
                };
        return new TimeFilter(test, day -> verdict(day.order(time), comparison) != Verdict.NO);
    }

    private static Verdict verdict(TimeValue.Order order, Comparison comparison) {
        boolean holds = comparison.holds(order.lowest());
        return holds == comparison.holds(order.highest()) ? Verdict.of(holds) : Verdict.UNKNOWN;
    }

    /// Returns the test for equality with one of the times among some values, or null if none has a
    /// second spelling.
    static @Nullable TimeFilter anyOf(List<Value> operands) {
        Set<TimeValue> times = new HashSet<>();
        TreeSet<Long> days = new TreeSet<>();
        for (Value operand : operands) {
            TimeValue time = time(operand);
            if (time != null && hasOtherSpellings(time, operand)) {
                times.add(time);
                days.add(time.day());
            }
        }
        return times.isEmpty()
                ? null
                : new TimeFilter(
                        encoded -> Verdict.of(times.contains(TimeValue.of(encoded))),
                        day -> !days.subSet(day.day() - 2, true, day.day() + 2, true).isEmpty());
    }

    /// `09:00-11:00` is more likely a range of hours than another spelling of `08:00-12:00`.
    private static boolean hasOtherSpellings(TimeValue time, Value operand) {
        return time.kind() != Kind.DATE
                && time.kind() != Kind.MONTH
                && !(time.kind() == Kind.OFFSET_TIME
                        && operand.toString().matches("\"..:..-..:..\""));
    }

    TimeFilter and(TimeFilter other) {
        return new TimeFilter(
                it -> on(it).and(other.on(it)),
                day -> ofDay.mayHold(day) && other.ofDay.mayHold(day));
    }

    /// Tests an encoding. Other bytes may follow it.
    Verdict on(byte[] encoded) {
        return ofValue.on(encoded);
    }

    /// Whether an encoding begins with a date, and the test fails for every text that does so.
    boolean failsAllDay(byte[] encoded) {
        TimeValue day = TimeValue.dayOf(encoded);
        return day != null && !ofDay.mayHold(day);
    }
}
