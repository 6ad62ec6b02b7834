package concord.reliability.application;

import concord.reliability.application.Progress.Stall;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A table of the longest stalls, with a column for each [Way].
final class Stalls {

    private static final class Row {
        final Map<Way, Long> millis = new EnumMap<>(Way.class);
        long steps;
        long failures;
    }

    private final Map<String, Row> rows = new LinkedHashMap<>();

    void add(String name, Stall stall) {
        Row row = rows.computeIfAbsent(name, _ -> new Row());
        row.millis.merge(stall.way(), stall.longest().toMillis(), Math::max);
        row.steps += stall.steps();
        row.failures += stall.failures();
    }

    String format(String title) {
        StringBuilder text = new StringBuilder("%n%-32s".formatted(title));
        List<Way> ways = List.of(Way.values());
        ways.forEach(way -> text.append("%9s".formatted(way)));
        text.append("%9s%12s%n".formatted("steps", "exceptions"));
        rows.forEach((name, row) -> {
            text.append("  %-30s".formatted(name));
            ways.forEach(way -> text.append("%,9d".formatted(row.millis.get(way))));
            text.append("%,9d%,12d%n".formatted(row.steps, row.failures));
        });
        return text.toString();
    }
}
