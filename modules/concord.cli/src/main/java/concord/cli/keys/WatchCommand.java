package concord.cli.keys;

import concord.cli.command.Call;
import concord.cli.command.Command;
import concord.cli.shell.Answer;
import concord.cli.shell.ExitCode;
import concord.cli.shell.Table;
import concord.cli.shell.Terminal;
import concord.cli.shell.UsageException;
import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Range;
import concord.core.Watch;
import concord.core.Watcher;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/// `watch`: streams changes, one per line.
public final class WatchCommand {

    private static final String KEY = "KEY";
    private static final String PREFIX = "--prefix";
    private static final String PATTERN = "--pattern";
    private static final String ONLY = "--only";
    private static final String FROM = "--from-revision";
    private static final String COUNT = "--count";
    private static final String FOR = "--for";
    private static final String PREVIOUS = "--previous";

    /// How often an idle watch is asked for its problem.
    private static final Duration SLICE = Duration.ofSeconds(1);

    /// The command tells of an outage itself. A logger keeps its level only while it is referenced.
    private static final Logger CLIENT_LOG = Logger.getLogger("concord.client");

    private WatchCommand() {}

    public static Command command() {
        return Command.ofServer("watch", "Streams changes until Ctrl-C.")
                .optionalParameter(
                        KEY, "Key to watch. Without a key or --prefix, watches every key.")
                .option(PREFIX, "PREFIX", "Only keys with this prefix.")
                .option(PATTERN, "REGEX", "Only keys that match this RE2 pattern (unanchored).")
                .options(ONLY, "TYPE", "Only changes of this type: put, delete or expire.")
                .option(
                        FROM,
                        "N",
                        "Starts at this revision, replaying past changes. Default: new changes"
                                + " only.")
                .option(COUNT, "N", "Exits after N changes.")
                .option(FOR, "TIME", "Exits after this duration, such as 30s or 10m.")
                .flag(PREVIOUS, "Also prints the previous value.")
                .note(
                        "The watch survives server restarts and fails over to other endpoints. Each"
                                + " change is delivered exactly once, in order. An outage is reported on stderr, and fails the command if it lasts until the end of --for. With --output json,"
                                + " prints one object per line.")
                .example("concord watch --prefix config/")
                .example("concord watch greeting --count 1")
                .example("concord watch --from-revision 1 -o json | jq .key")
                .runs(WatchCommand::watch);
    }

    private static int watch(Call call) throws IOException {
        CLIENT_LOG.setLevel(Level.OFF);
        OptionalInt count = call.count(COUNT, 1);
        Optional<Duration> time = call.time(FOR);
        long start = System.nanoTime();
        int left = count.orElse(Integer.MAX_VALUE);
        try (Watcher watcher = begin(call, wanted(call))) {
            while (left > 0) {
                Optional<Changes> next = next(call, watcher, time, start);
                if (next.isEmpty()) {
                    break;
                }
                for (Change change : next.get().changes()) {
                    if (left == 0) {
                        break;
                    }
                    print(call, next.get(), change);
                    left = count.isPresent() ? left - 1 : left;
                }
            }
        }
        return ExitCode.OK;
    }

    private static Watcher begin(Call call, Watch watch) throws IOException {
        call.option(PREFIX).ifPresent(prefix -> Globs.explain(call, prefix));
        Watcher watcher = call.store().watch(watch);
        if (call.shell().terminal().errIsScreen() && !call.flag(FROM)) {
            call.shell().terminal().err().println("waiting for changes; press Ctrl-C to stop");
        }
        return watcher;
    }

    /// Waits for changes, and tells of an outage meanwhile.
    ///
    /// @return empty when the time is over
    /// @throws ConcordException.Unavailable if it is over during an outage
    private static Optional<Changes> next(
            Call call, Watcher watcher, Optional<Duration> time, long start) {
        Terminal terminal = call.shell().terminal();
        Optional<String> before = Optional.empty();
        while (true) {
            Optional<Duration> last =
                    time.map(it -> it.minusNanos(System.nanoTime() - start))
                            .filter(left -> left.compareTo(SLICE) <= 0);
            Optional<Changes> changes = watcher.poll(last.orElse(SLICE));
            Optional<String> problem = watcher.problem();
            if (problem.isPresent() && last.isPresent()) {
                throw new ConcordException.Unavailable(
                        "changes after revision "
                                + watcher.passed()
                                + " may be missing, because "
                                + problem.get());
            }
            if (problem.isPresent() != before.isPresent()) {
                terminal.complain(
                        problem.map(it -> it + "; still trying").orElse("the watch has resumed"));
            }
            if (changes.isPresent() || last.isPresent()) {
                return changes;
            }
            before = problem;
        }
    }

    private static Watch wanted(Call call) {
        Optional<String> key = call.optionalParameter(KEY);
        Optional<String> prefix = call.option(PREFIX);
        if (key.isPresent() && prefix.isPresent()) {
            throw new UsageException("specify a key or " + PREFIX + ", not both");
        }
        Watch watch =
                Watch.range(
                        key.map(Key::of)
                                .map(it -> Range.closed(it, it))
                                .orElseGet(() -> Range.prefix(prefix.orElse(""))));
        List<Change.Type> types = call.options(ONLY).stream().map(WatchCommand::type).toList();
        if (!types.isEmpty()) {
            watch =
                    watch.only(
                            types.getFirst(),
                            types.subList(1, types.size()).toArray(Change.Type[]::new));
        }
        if (call.option(PATTERN).isPresent()) {
            watch = watch.pattern(call.option(PATTERN).get());
        }
        OptionalLong from = call.number(FROM);
        return from.isPresent() ? watch.from(from.getAsLong()) : watch;
    }

    private static Change.Type type(String text) {
        for (Change.Type type : Change.Type.values()) {
            if (name(type).equals(text)) {
                return type;
            }
        }
        throw new UsageException(ONLY + " is '" + text + "'; it must be put, delete or expire");
    }

    private static String name(Change.Type type) {
        return type.name().toLowerCase(Locale.ROOT);
    }

    private static void print(Call call, Changes of, Change change) throws IOException {
        Answer answer = call.answer();
        if (!answer.isJson()) {
            answer.line(text(of, change, call.flag(PREVIOUS)));
            return;
        }
        answer.line(
                Answer.object(json -> {
                    json.writeStringField("event", name(change.type()));
                    EntryFields.key(json, "key", change.key());
                    json.writeStringField("time", of.time().toString());
                    if (change.entry().isPresent()) {
                        EntryFields.content(json, call.dates().of(change.entry().get()));
                    } else {
                        json.writeNumberField("revision", of.revision());
                    }
                    if (call.flag(PREVIOUS) && change.previous().isPresent()) {
                        json.writeObjectFieldStart("previous");
                        EntryFields.content(json, call.dates().of(change.previous().get()));
                        json.writeEndObject();
                    }
                }));
    }

    /// Formats a change with column widths that do not depend on later lines.
    private static String text(Changes of, Change change, boolean withPrevious) {
        String line =
                "%-8d  %-6s  %s"
                        .formatted(of.revision(), name(change.type()), Table.clean(change.key()));
        String value = change.entry().map(it -> "  " + RawValues.shown(it.value())).orElse("");
        String previous =
                withPrevious
                        ? change.previous()
                                .map(it -> "  (before: " + RawValues.shown(it.value()) + ")")
                                .orElse("")
                        : "";
        return line + value + previous;
    }
}
