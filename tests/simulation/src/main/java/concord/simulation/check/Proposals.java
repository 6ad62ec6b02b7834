package concord.simulation.check;

import concord.core.command.Command;
import java.util.HashMap;
import java.util.Map;

/// A command takes effect at most as often as it was proposed, and not at all if its caller was
/// told that nothing was written.
public final class Proposals {

    private final Timeline timeline;
    private final Map<Command, Integer> open = new HashMap<>();

    public Proposals(Timeline timeline) {
        this.timeline = timeline;
    }

    public void proposed(Command command) {
        open.merge(command, 1, Integer::sum);
    }

    /// Records that a command was applied, or that it is said to have had no effect.
    public void settled(Command command) {
        if (open.merge(command, -1, Integer::sum) < 0) {
            timeline.fail(
                    "a command takes effect twice, or after its caller was told that it had none:\n"
                            + command);
        }
    }
}
