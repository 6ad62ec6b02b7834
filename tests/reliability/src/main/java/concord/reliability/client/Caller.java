package concord.reliability.client;

import concord.reliability.check.Recording;
import concord.testkit.Answer;
import concord.testkit.History;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A client that makes the calls of a [Mix], one at a time.
///
/// After a failure, a sticky client stays with its member; the others fail over.
final class Caller extends Client {

    private static final long PAUSE_AFTER_FAILURE_NANOS = 200_000_000;
    private static final long LONGEST_PAUSE_NANOS = 30_000_000;

    private final ReconnectingLink link;
    private final boolean isSticky;
    private final Mix mix;
    private final Recording recording;
    private final RandomGenerator random;
    private volatile boolean hasWritten;

    Caller(
            ReconnectingLink link,
            boolean isSticky,
            Mix mix,
            Recording recording,
            Tally tally,
            RandomGenerator random) {
        super(tally);
        this.link = link;
        this.isSticky = isSticky;
        this.mix = mix;
        this.recording = recording;
        this.random = random;
    }

    boolean hasWritten() {
        return hasWritten;
    }

    @Override
    long step() {
        Call call = mix.next();
        Optional<History.Call> made = link.call(call, recording::now, tally);
        made.ifPresent(recording::add);
        Answer answer = made.map(History.Call::answer).orElse(null);
        if (answer == null) {
            if (!isSticky && random.nextBoolean()) {
                link.move(random);
            }
            return PAUSE_AFTER_FAILURE_NANOS;
        }
        mix.remember(call.ask(), answer);
        if (answer instanceof Answer.Wrote || (answer instanceof Answer.Decided it && it.wrote())) {
            hasWritten = true;
        }
        return random.nextLong(LONGEST_PAUSE_NANOS);
    }

    @Override
    void finish() {
        link.close();
    }
}
