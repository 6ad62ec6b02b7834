package concord.bench;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.spi.Event;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A Concord member in a [Worker].
///
/// | line | |
/// |---|---|
/// | `status` | a [MemberStatus] |
/// | `transfer ID` | transfers leadership; answers with the start and end time |
/// | `add ID ADDRESS` | adds a member |
/// | `background WRITERS PAUSE_MILLIS` | starts a [BackgroundWriters] |
/// | `next MICROS` | the time of the first acknowledgement of a put begun after this time |
/// | `silence FROM TO` | the longest gap between acknowledgements, in microseconds |
/// | `lap` | the writers' statistics since the last lap |
/// | `still` | stops the writers and reads their keys back |
///
/// Times come from [Micros], which all processes of a machine share.
final class Embedded {
    private final Concord concord;
    private final AtomicInteger leaderChanges;
    private @Nullable BackgroundWriters background;

    private Embedded(Concord concord, AtomicInteger leaderChanges) {
        this.concord = concord;
        this.leaderChanges = leaderChanges;
    }

    /// @param settings `name=value` each
    static Embedded open(List<String> settings) {
        Map<String, String> texts =
                settings.stream()
                        .map(pair -> pair.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        AtomicInteger changes = new AtomicInteger();
        Concord concord =
                Concord.open(
                        Settings.parse(texts),
                        List.of(event -> {
                            if (event instanceof Event.LeaderChanged) {
                                changes.incrementAndGet();
                            }
                        }));
        return new Embedded(concord, changes);
    }

    Target target() {
        return new ConcordTarget(concord);
    }

    String execute(List<String> words) throws InterruptedException {
        return switch (words.getFirst()) {
            case "status" -> MemberStatus.of(concord.status(), leaderChanges.get()).line();
            case "transfer" -> {
                long start = Micros.now();
                concord.cluster().transfer(words.get(1));
                yield start + " " + Micros.now();
            }
            case "add" -> {
                concord.cluster().add(words.get(1), words.get(2));
                yield "";
            }
            case "background" -> {
                background =
                        new BackgroundWriters(
                                concord.store(),
                                Integer.parseInt(words.get(1)),
                                Duration.ofMillis(Long.parseLong(words.get(2))));
                yield "";
            }
            case "next" -> Long.toString(background().next(Long.parseLong(words.get(1))));
            case "silence" ->
                    Long.toString(
                            background()
                                    .silence(
                                            Long.parseLong(words.get(1)),
                                            Long.parseLong(words.get(2))));
            case "lap" -> background().lap();
            case "still" -> {
                background().stop();
                yield "";
            }
            default -> throw new IllegalArgumentException(String.join(" ", words));
        };
    }

    private BackgroundWriters background() {
        if (background == null) {
            throw new IllegalStateException("nobody writes");
        }
        return background;
    }
}
