package concord.simulation.check;

import concord.core.Change;
import concord.core.Changes;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.model.Revisions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Every watch, also that of a recipe, delivers the changes of the model without a gap.
public final class Watches {

    /// @param next the first revision that it has yet to deliver
    private record Cursor(Watch watch, long next) {}

    private final Timeline timeline;
    private final Revisions revisions;
    private final Map<Watcher, Cursor> cursors = new HashMap<>();

    public Watches(Timeline timeline, Revisions revisions) {
        this.timeline = timeline;
        this.revisions = revisions;
    }

    public void begins(Watcher watcher, Watch watch, long first) {
        cursors.put(watcher, new Cursor(watch, watch.from().orElse(first)));
    }

    public void delivers(Watcher watcher, Changes changes) {
        List<Change> sorted =
                changes.changes().stream().sorted(Comparator.comparing(Change::key)).toList();
        Changes real = new Changes(changes.revision(), changes.time(), sorted);
        Cursor cursor = require(watcher, changes.revision(), List.of(real));
        cursors.put(watcher, new Cursor(cursor.watch, changes.revision() + 1));
    }

    /// It says that it has delivered all up to a revision.
    public void passes(Watcher watcher, long revision) {
        require(watcher, revision, List.of());
    }

    private Cursor require(Watcher watcher, long last, List<Changes> real) {
        Cursor cursor = Objects.requireNonNull(cursors.get(watcher));
        List<Changes> expected = revisions.between(cursor.next, last, cursor.watch);
        if (!expected.equals(real)) {
            timeline.fail(
                    "a watch has a gap or a wrong change in the revisions %d to %d:\n%s\nThe model has %s"
                            .formatted(cursor.next, last, real, expected));
        }
        return cursor;
    }
}
