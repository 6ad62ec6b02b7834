package concord.core.hold;

import concord.core.Change;
import concord.core.Changes;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Page;
import concord.core.Range;
import concord.core.Store;
import concord.core.hold.Share.Owner;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A copy of a [Group]'s keys at one revision. It is not thread-safe.
public final class GroupCopy {

    private final Group group;

    /// The lease of each member, by the create revision of its key.
    private final SortedMap<Long, Long> members = new TreeMap<>();

    private final SortedMap<Integer, Owner> owners = new TreeMap<>();
    private long revision;

    private GroupCopy(Group group, Page page) {
        this.group = group;
        this.revision = page.revision();
        page.entries().forEach(it -> set(it, true));
    }

    /// Reads the current keys, whatever the store's consistency level.
    public static GroupCopy read(Store store, Group group) {
        Range all = Range.prefix(group.prefix()).withoutValues().limit(Integer.MAX_VALUE);
        return new GroupCopy(group, store.reading(Consistency.STRONG).list(all));
    }

    /// Returns the revision that it shows.
    public long revision() {
        return revision;
    }

    /// Applies the next changes under the group's prefix.
    public void apply(Changes next) {
        for (Change change : next.changes()) {
            change.previous().ifPresent(it -> set(it, false));
            change.entry().ifPresent(it -> set(it, true));
        }
        revision = next.revision();
    }

    private void set(Entry entry, boolean exists) {
        Layout kind =
                Layout.belongsTo(group.prefix(), entry) ? Layout.of(entry).orElse(null) : null;
        long lease = entry.lease().orElse(0);
        if (kind == Layout.PARTITION) {
            var owner = new Owner(lease, entry.createRevision());
            int number = Layout.partitionIn(entry.key()).orElseThrow();
            owners.compute(number, (_, _) -> exists ? owner : null);
        } else if (kind == Layout.MEMBER) {
            members.compute(entry.createRevision(), (_, _) -> exists ? lease : null);
        }
    }

    /// Whether the member with this lease has its key.
    public boolean has(long lease) {
        return members.containsValue(lease);
    }

    /// Whether any member wants a share.
    public boolean hasMembers() {
        return !members.isEmpty();
    }

    /// Plans for the member with this lease. One without its key gives up everything.
    public Share shareOf(long lease) {
        return Share.of(lease, List.copyOf(members.values()), owners, group.count());
    }

    /// Plans for the member with this lease, as if it had just joined if it lacks its key.
    public Share shareOnceJoined(long lease) {
        List<Long> all =
                Stream.concat(members.values().stream(), Stream.of(lease)).distinct().toList();
        return Share.of(lease, all, owners, group.count());
    }
}
