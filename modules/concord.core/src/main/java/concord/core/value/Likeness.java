package concord.core.value;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Value;
import java.math.BigDecimal;
import java.net.URL;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides whether two values without fields of the application's are the same, where their own
/// `equals` is missing or asks too much.
final class Likeness {

    private Likeness() {}

    /// Whether a value is `null` or empty. A mapper or a setter may turn one into the other.
    static boolean isNothing(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case String text -> text.isEmpty();
            case Collection<?> elements -> elements.isEmpty();
            case Map<?, ?> entries -> entries.isEmpty();
            case Optional<?> optional -> optional.isEmpty();
            case OptionalInt optional -> optional.isEmpty();
            case OptionalLong optional -> optional.isEmpty();
            case OptionalDouble optional -> optional.isEmpty();
            case Value json -> json.equals(StoredValue.NULL);
            case JsonNode tree -> tree.isNull() || tree.isMissingNode();
            default -> value.getClass().isArray() && java.lang.reflect.Array.getLength(value) == 0;
        };
    }

    @SuppressWarnings("JavaUtilDate") // applications store them
    static boolean holds(Object put, Object read) {
        if (put instanceof Date one && read instanceof Date other) {
            return (put.getClass() == Date.class && read.getClass() == Date.class)
                    ? one.getTime() == other.getTime()
                    : SqlTimes.areSame(one, other);
        }
        return switch (put) {
            case Number one when read instanceof Number other -> areSame(one, other);
            case Calendar one when read instanceof Calendar other ->
                    one.compareTo(other) == 0
                            && one.getTimeZone().hasSameRules(other.getTimeZone());
            case Value one when read instanceof Value other -> one.isJson() == other.isJson();
            case CharSequence text when read instanceof CharSequence other ->
                    CharSequence.compare(text, other) == 0;
            case Pattern one when read instanceof Pattern other ->
                    one.pattern().equals(other.pattern()) && one.flags() == other.flags();
            case AtomicBoolean one when read instanceof AtomicBoolean other ->
                    one.get() == other.get();
            case URL url when read instanceof URL -> // its equals asks a name server
                    url.toString().equals(read.toString());
            case Enum<?> constant -> false;
            default -> put.equals(read) || (put.getClass() == read.getClass() && isOpaque(put));
        };
    }

    /// An `AtomicLong` has no `equals`, and that of a `BigDecimal` compares its scale.
    private static boolean areSame(Number one, Number other) {
        try {
            return one.equals(other)
                    || new BigDecimal(one.toString()).compareTo(new BigDecimal(other.toString()))
                            == 0;
        } catch (NumberFormatException notFinite) {
            return one.toString().equals(other.toString());
        }
    }

    /// Whether an object shows no state that could be compared, like a lock.
    private static boolean isOpaque(Object object) {
        try {
            return object.getClass().getMethod("equals", Object.class).getDeclaringClass()
                    == Object.class;
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }
}
