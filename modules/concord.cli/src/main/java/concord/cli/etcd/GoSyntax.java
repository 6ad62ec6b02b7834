package concord.cli.etcd;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses values as Go's `flag` package does, except negative durations. Invalid text throws
/// [IllegalArgumentException] with the expected form.
final class GoSyntax {

    private static final String TERM = "(\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)";

    private GoSyntax() {}

    static boolean bool(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "True", "TRUE" -> true;
            case "0", "f", "F", "false", "False", "FALSE" -> false;
            default -> throw new IllegalArgumentException("expected true or false");
        };
    }

    static long number(String text) {
        try {
            return Long.decode(text.replace("_", ""));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("expected a whole number", e);
        }
    }

    static Duration duration(String text) {
        if (!text.matches("\\+?(0|(" + TERM + ")+)")) {
            throw new IllegalArgumentException("expected a duration, such as 500ms or 1h30m");
        }
        BigDecimal nanos = BigDecimal.ZERO;
        for (Matcher term = Pattern.compile(TERM).matcher(text); term.find(); ) {
            BigDecimal unit = BigDecimal.valueOf(unit(term.group(2)).toNanos(1));
            nanos = nanos.add(new BigDecimal(term.group(1)).multiply(unit));
        }
        return Duration.ofNanos(nanos.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
    }

    private static TimeUnit unit(String symbol) {
        return switch (symbol) {
            case "h" -> TimeUnit.HOURS;
            case "m" -> TimeUnit.MINUTES;
            case "s" -> TimeUnit.SECONDS;
            case "ms" -> TimeUnit.MILLISECONDS;
            case "ns" -> TimeUnit.NANOSECONDS;
            default -> TimeUnit.MICROSECONDS;
        };
    }
}
