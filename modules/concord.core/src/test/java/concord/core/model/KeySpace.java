package concord.core.model;

import concord.core.Change;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Lease;
import concord.core.Operation;
import concord.core.Txn;
import concord.core.command.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The keys and leases during one log entry, and how they end.
final class KeySpace {

    final Instant now;

    private final Revisions revisions;

    /// These and the keys include the overdue ones.
    private final SortedMap<Long, Lease> leases;

    private Keys stored;

    KeySpace(State before, Instant now, Revisions revisions) {
        this.now = now;
        this.revisions = revisions;
        this.stored = before.keys().with(before.overdue().entries());
        this.leases = new TreeMap<>(before.leases());
        before.overdue().leases().forEach(it -> leases.put(it.id(), it));
    }

    long revision() {
        return stored.revision();
    }

    Keys keys() {
        return stored.aliveAt(now);
    }

    SortedMap<Long, Lease> leases() {
        SortedMap<Long, Lease> alive = new TreeMap<>(leases);
        alive.values().removeIf(this::isDue);
        return alive;
    }

    State.Overdue overdue() {
        return new State.Overdue(
                stored.dueAt(now),
                leases.values().stream()
                        .filter(this::isDue)
                        .sorted(Comparator.comparing(Lease::expiresAt))
                        .toList());
    }

    /// Removes whole leases and then keys, the earliest first, until this many are gone.
    void expire(int most) {
        State.Overdue overdue = overdue();
        int left = most;
        for (Lease lease : overdue.leases()) {
            if (left > 0) {
                left -= 1 + end(lease.id(), Change.Type.EXPIRE);
            }
        }
        remove(overdue.entries().stream().limit(Math.max(0, left)).toList(), Change.Type.EXPIRE);
    }

    /// Removes the overdue ones among the keys that a command writes.
    void expire(List<Key> written) {
        written.forEach(it -> stored.get(it).ifPresent(this::expireLeaseOf));
        remove(
                stored.dueAt(now).stream().filter(it -> written.contains(it.key())).toList(),
                Change.Type.EXPIRE);
    }

    /// Ends the overdue leases of all keys that a transaction may compare.
    void expireCompared(Operation operation) {
        if (operation instanceof Txn txn) {
            txn.compares().forEach(it -> stored.all(it.range()).forEach(this::expireLeaseOf));
            txn.success().forEach(this::expireCompared);
            txn.failure().forEach(this::expireCompared);
        }
    }

    private void expireLeaseOf(Entry entry) {
        entry.lease().ifPresent(this::expireLease);
    }

    private void expireLease(long id) {
        if (leases.containsKey(id) && isDue(leases.get(id))) {
            end(id, Change.Type.EXPIRE);
        }
    }

    private boolean isDue(Lease lease) {
        return !lease.expiresAt().isAfter(now);
    }

    /// A command that names an overdue lease ends it.
    Optional<Lease> lease(long id) {
        expireLease(id);
        return Optional.ofNullable(leases.get(id));
    }

    /// Takes revisions until one is not the id of a lease.
    long freeId() {
        do {
            takeRevision();
        } while (leases.containsKey(revision()));
        return revision();
    }

    Reply renew(long id, long ttlMillis) {
        Lease lease = new Lease(id, Duration.ofMillis(ttlMillis), now.plusMillis(ttlMillis));
        leases.put(id, lease);
        return new Reply.Leased(lease);
    }

    /// Removes a lease, and returns how many keys it had.
    int end(long lease, Change.Type type) {
        List<Entry> attached = stored.attachedTo(lease).toList();
        remove(attached, type);
        leases.remove(lease);
        return attached.size();
    }

    void remove(List<Entry> entries, Change.Type type) {
        if (!entries.isEmpty()) {
            NavigableMap<Key, Entry> left = new TreeMap<>(stored.entries());
            entries.forEach(it -> left.remove(it.key()));
            advance(left, type);
        }
    }

    /// The reply to the removal of something other than a key.
    Reply removed(boolean existed) {
        if (existed) {
            takeRevision();
        }
        return new Reply.Counted(existed ? 1 : 0, revision());
    }

    void takeRevision() {
        advance(stored.entries(), Change.Type.DELETE);
    }

    /// Accepts what a transaction has made of the [#keys].
    void commit(Keys next) {
        if (next.revision() > revision()) {
            advance(next.with(stored.dueAt(now)).entries(), Change.Type.DELETE);
        }
    }

    void skipTo(long revision) {
        stored = new Keys(revision, stored.entries());
        revisions.replace(stored, now);
    }

    /// Takes a later revision, which changes nothing and leaves the history whole.
    void leaveOutUpTo(long revision) {
        Keys next = new Keys(revision, stored.entries());
        revisions.add(stored, next, now, Change.Type.DELETE);
        stored = next;
    }

    private void advance(NavigableMap<Key, Entry> entries, Change.Type removal) {
        Keys next = new Keys(revision() + 1, entries);
        revisions.add(stored, next, now, removal);
        stored = next;
    }
}
