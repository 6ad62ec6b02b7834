package concord.core.query;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A string that is a date, a time or a duration in ISO 8601, as a place on its scale.
///
/// The grammar is part of the command format, so it uses neither `java.time`'s parsers nor its time
/// zones, which change with the JDK. The name of a zone is ignored, since its offset precedes it.
///
/// @param months the years and months of a duration
/// @param seconds the start since 1970 or since midnight, or the rest of a duration
/// @param length the seconds that a date or a month lasts
record TimeValue(Kind kind, long months, BigDecimal seconds, long length) {

    /// The characters of `2030-01-31`.
    static final int DAY_CHARS = 10;

    private static final int MAX_CHARS = 100;
    private static final long HOUR = 3_600;
    private static final long DAY = 24 * HOUR;
    private static final long LARGEST_OFFSET = 19 * HOUR;
    private static final int CYCLE_YEARS = 400;
    private static final long CYCLE_DAYS = 146_097;

    private static final String CLOCK =
            "(?<hour>[01]\\d|2[0-3]):(?<minute>[0-5]\\d)(?::(?<second>(?:[0-5]\\d|60)(?:[.,]\\d+)?))?"
                    + "(?<offset> ?(?:[Zz]|(?<sign>[+-])(?<hours>0\\d|1[0-8])"
                    + "(?::?(?<minutes>[0-5]\\d)(?::?(?<seconds>[0-5]\\d))?)?))?";
    private static final Pattern TIME_OF_DAY = Pattern.compile(CLOCK);
    private static final Pattern DATE =
            Pattern.compile(
                    "(?<year>-?\\d{4}|[+-]?[1-9]\\d{4,9})-(?<month>0[1-9]|1[0-2])"
                            + ("(?:-(?<day>\\d\\d)(?:[Tt ]" + CLOCK + "(?:\\[[^]]+])?)?)?"));
    private static final Pattern DURATION =
            Pattern.compile(
                    "([+-])?P(?!$)(?:(-?\\d{1,10})Y)?(?:(-?\\d{1,10})M)?(?:#W)?(?:#D)?(?:T(?!$)(?:#H)?(?:#M)?(?:#S)?)?"
                            .replace("#", "(-?\\d+(?:[.,]\\d+)?)"));
    private static final long[] DURATION_UNITS = {7 * DAY, DAY, HOUR, 60, 1};

    /// Only values on one scale have an order.
    private enum Scale {
        CALENDAR,
        CLOCK,
        DURATION
    }

    enum Kind {
        INSTANT(Scale.CALENDAR, true),
        DATE_TIME(Scale.CALENDAR, false),
        DATE(Scale.CALENDAR, false),
        MONTH(Scale.CALENDAR, false),
        /// Any text that begins with a date, placed at noon.
        SOME_TIME(Scale.CALENDAR, true),
        TIME(Scale.CLOCK, false),
        OFFSET_TIME(Scale.CLOCK, true),
        DURATION(Scale.DURATION, false);

        private final Scale scale;
        private final boolean hasOffset;

        Kind(Scale scale, boolean hasOffset) {
            this.scale = scale;
            this.hasOffset = hasOffset;
        }
    }

    /// The lowest and the highest result that `compareTo` could have.
    record Order(int lowest, int highest) {}

    TimeValue {
        seconds = seconds.stripTrailingZeros(); // so that equal times are equal records
    }

    /// Returns the time in a [Canonical] encoding, or null if it has none.
    static @Nullable TimeValue of(byte[] encoded) {
        int length = Canonical.plainLength(encoded, MAX_CHARS);
        return length > 0 ? parse(text(encoded, length)) : null;
    }

    /// Returns all that the date at the beginning of a string tells, or null if it has none.
    static @Nullable TimeValue dayOf(byte[] encoded) {
        boolean isLongEnough = encoded[0] == Canonical.TEXT && encoded.length > DAY_CHARS;
        TimeValue date = isLongEnough ? parse(text(encoded, DAY_CHARS)) : null;
        return date != null && date.kind == Kind.DATE
                ? new TimeValue(Kind.SOME_TIME, 0, date.seconds.add(number(DAY / 2)), 0)
                : null;
    }

    private static String text(byte[] encoded, int length) {
        return new String(encoded, 1, length, StandardCharsets.ISO_8859_1);
    }

    private static @Nullable TimeValue parse(String text) {
        Matcher found = DATE.matcher(text);
        if (found.matches()) {
            return date(found);
        }
        if (found.usePattern(TIME_OF_DAY).matches()) {
            Kind kind = found.group("offset") == null ? Kind.TIME : Kind.OFFSET_TIME;
            return new TimeValue(kind, 0, clock(found), 0);
        }
        return found.usePattern(DURATION).matches() ? duration(found) : null;
    }

    private static @Nullable TimeValue date(Matcher found) {
        // The calendar repeats, and the year of Instant.MAX is too high for a YearMonth.
        long year = integer(found.group("year"));
        var month =
                YearMonth.of(Math.floorMod(year, CYCLE_YEARS), (int) integer(found.group("month")));
        long first = month.atDay(1).toEpochDay() + Math.floorDiv(year, CYCLE_YEARS) * CYCLE_DAYS;
        if (found.group("day") == null) {
            return new TimeValue(Kind.MONTH, 0, number(first * DAY), month.lengthOfMonth() * DAY);
        }
        int day = (int) integer(found.group("day"));
        if (!month.isValidDay(day)) {
            return null;
        }
        BigDecimal midnight = number((first + day - 1) * DAY);
        if (found.group("hour") == null) {
            return new TimeValue(Kind.DATE, 0, midnight, DAY);
        }
        Kind kind = found.group("offset") == null ? Kind.DATE_TIME : Kind.INSTANT;
        return new TimeValue(kind, 0, midnight.add(clock(found)), 0);
    }

    private static BigDecimal clock(Matcher found) {
        long offset =
                integer(found.group("hours")) * HOUR
                        + integer(found.group("minutes")) * 60
                        + integer(found.group("seconds"));
        long local = integer(found.group("hour")) * HOUR + integer(found.group("minute")) * 60;
        return number("-".equals(found.group("sign")) ? local + offset : local - offset)
                .add(decimal(found.group("second")));
    }

    /// A day counts as 24 hours, as in `Duration`.
    private static TimeValue duration(Matcher found) {
        int sign = "-".equals(found.group(1)) ? -1 : 1;
        long months = 12 * integer(found.group(2)) + integer(found.group(3));
        BigDecimal seconds = BigDecimal.ZERO;
        for (int i = 0; i < DURATION_UNITS.length; i++) {
            seconds =
                    seconds.add(
                            decimal(found.group(4 + i)).multiply(number(sign * DURATION_UNITS[i])));
        }
        return new TimeValue(Kind.DURATION, sign * months, seconds, 0);
    }

    private static long integer(@Nullable String digits) {
        return digits == null ? 0 : Long.parseLong(digits);
    }

    private static BigDecimal decimal(@Nullable String digits) {
        return digits == null ? BigDecimal.ZERO : new BigDecimal(digits.replace(',', '.'));
    }

    private static BigDecimal number(long value) {
        return BigDecimal.valueOf(value);
    }

    /// Compares this value with another for every offset that one of them lacks, and for every
    /// length of a month. A date stands both for its start and for its whole day.
    Order order(TimeValue other) {
        if (kind.scale != other.kind.scale) {
            return new Order(-1, 1);
        }
        long doubt =
                (kind.hasOffset == other.kind.hasOffset ? 0 : LARGEST_OFFSET)
                        + (kind == Kind.SOME_TIME ? DAY / 2 + LARGEST_OFFSET : 0);
        long ofShortMonths = (months - other.months) * 28 * DAY;
        long ofLongMonths = (months - other.months) * 31 * DAY;
        BigDecimal ahead = seconds.subtract(other.seconds);
        BigDecimal least = ahead.add(number(Math.min(ofShortMonths, ofLongMonths) - doubt));
        BigDecimal most = ahead.add(number(Math.max(ofShortMonths, ofLongMonths) + doubt));
        return new Order(sign(least, other.length), -sign(most.negate(), length));
    }

    /// A time that is ahead of a date's start by less than its length is within that date.
    private static int sign(BigDecimal ahead, long length) {
        return ahead.signum() > 0 && ahead.compareTo(number(length)) < 0 ? 0 : ahead.signum();
    }

    /// The date on which this value falls in UTC, in days since 1970.
    long day() {
        return Math.floorDiv(seconds.longValue(), DAY);
    }

    /// Returns an encoding that sorts by time.
    byte[] rank() {
        BigDecimal all = seconds.add(number(months * 30 * DAY));
        return Canonical.of(all.toPlainString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
