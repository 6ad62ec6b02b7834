package concord.core.model;

import concord.core.Change;
import concord.core.Changes;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Watch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Every revision that a store has had, compacted or not.
public final class Revisions {

    /// @param changes in key order; empty if the whole store was replaced
    private record Revision(Keys keys, Instant time, Optional<List<Change>> changes) {}

    private final NavigableMap<Long, Revision> all = new TreeMap<>();

    public void replace(Keys keys, Instant time) {
        all.put(keys.revision(), new Revision(keys, time, Optional.empty()));
    }

    /// @param removal the type of change for the keys that are gone
    void add(Keys before, Keys after, Instant time, Change.Type removal) {
        TreeSet<Key> keys = new TreeSet<>(before.entries().keySet());
        keys.addAll(after.entries().keySet());
        List<Change> changes = new ArrayList<>();
        for (Key key : keys) {
            Optional<Entry> entry = after.get(key);
            if (entry.stream().allMatch(it -> it.modRevision() == after.revision())) {
                Change.Type type = entry.isPresent() ? Change.Type.PUT : removal;
                changes.add(new Change(type, key, entry, before.get(key)));
            }
        }
        all.put(after.revision(), new Revision(after, time, Optional.of(changes)));
    }

    /// What a read of a revision sees. One log entry removes its expired keys in several revisions,
    /// and none of those shows any of them.
    public Optional<Keys> at(long revision) {
        return Optional.ofNullable(all.get(atOrBefore(revision)))
                .map(it -> new Keys(revision, it.keys.aliveAt(it.time).entries()));
    }

    /// The revision itself, or the last one before it if the store's first lock has skipped it.
    long atOrBefore(long revision) {
        var next = all.ceilingEntry(revision);
        return next == null || next.getValue().changes.isEmpty()
                ? revision
                : all.floorKey(revision);
    }

    /// What a watch must deliver for the revisions from one to another. A replacement of the store,
    /// which no watch may pass, is there as a revision without changes.
    public List<Changes> between(long first, long last, Watch watch) {
        List<Changes> found = new ArrayList<>();
        for (Revision it : all.subMap(first, Math.max(first, last + 1)).values()) {
            List<Change> wanted =
                    it.changes.orElse(List.of()).stream()
                            .filter(change ->
                                    watch.types().contains(change.type())
                                            && Keys.contains(watch.range(), change.key())
                                            && Keys.matches(watch.pattern(), change.key()))
                            .toList();
            if (!wanted.isEmpty() || it.changes.isEmpty()) {
                found.add(new Changes(it.keys.revision(), it.time, wanted));
            }
        }
        return found;
    }
}
