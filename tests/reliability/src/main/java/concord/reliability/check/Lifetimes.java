package concord.reliability.check;

import concord.reliability.check.Recording.Look;
import concord.reliability.check.Recording.Mortal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks that a key lives for at least its TTL on a monotonic clock, less the 0.1% by which log
/// time may run fast (ADR 14), and that an expired key never reappears.
public final class Lifetimes {

    private static final int SHOWN = 5;

    /// Log time has millisecond resolution, so a TTL can be short by up to that much.
    private static final int RESOLUTION_MILLIS = 1;

    /// While a leader's wall clock is ahead, its log time gains one part in this many.
    private static final int SLEW = 1_000;

    private Lifetimes() {}

    /// Checks all reads and watch events.
    ///
    /// @return the violations
    public static List<String> check(Recording recording, List<Stream> streams) {
        List<String> faults = new ArrayList<>();
        Map<String, Mortal> mortals = new HashMap<>();
        recording.mortals().forEach(it -> mortals.put(it.key(), it));
        Map<String, Look> firstAbsent = new HashMap<>();
        for (Look look : recording.looks()) {
            Mortal mortal = mortals.get(look.key());
            if (mortal != null && !look.isThere() && look.start() > mortal.end()) {
                early(mortal, look.end(), "a read through " + look.through(), faults);
                firstAbsent.merge(look.key(), look, (a, b) -> a.end() <= b.end() ? a : b);
            }
        }
        for (Look look : recording.looks()) {
            Look absent = firstAbsent.get(look.key());
            if (look.isThere() && absent != null && look.start() > absent.end()) {
                faults.add(
                        look.key()
                                + " was gone by a read through "
                                + absent.through()
                                + ", and there again by a later one through "
                                + look.through());
            }
        }
        for (Stream stream : streams) {
            for (Stream.Step step : stream.steps()) {
                step.changes()
                        .forEach((key, change) -> {
                            Mortal mortal = mortals.get(key);
                            if (mortal != null && change.type().equals("EXPIRE")) {
                                early(mortal, step.heard(), "watch " + stream.name(), faults);
                            }
                        });
            }
        }
        return faults.size() <= SHOWN ? faults : faults.subList(0, SHOWN);
    }

    private static void early(Mortal mortal, long gone, String who, List<String> faults) {
        long lived = (gone - mortal.start()) / 1_000_000;
        long tolerated = RESOLUTION_MILLIS + Math.ceilDiv(mortal.ttlMillis(), SLEW);
        if (lived + tolerated < mortal.ttlMillis()) {
            faults.add(
                    "%s has a ttl of %d ms and was gone after %d ms at most, by %s"
                            .formatted(mortal.key(), mortal.ttlMillis(), lived, who));
        }
    }
}
