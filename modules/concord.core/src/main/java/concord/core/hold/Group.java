package concord.core.hold;

import concord.core.ConcordException;
import concord.core.Key;

/// A group of partitions, and its keys. `partitions/NAME/7` exists while partition 7 has an owner,
/// and `partitions/NAME/member-LEASE` while a member wants a share. Each has the member's lease.
public record Group(String name, int count) {

    /// Each member reads all keys of its group.
    static final int MOST = 4096;

    /// @throws ConcordException.InvalidRequest if the name or the count is not allowed
    public Group {
        if (name.isEmpty() || name.contains("/")) {
            throw new ConcordException.InvalidRequest(
                    "the name of a group of partitions is '%s'; it must not be empty or contain '/'"
                            .formatted(name));
        }
        if (count < 1 || count > MOST) {
            throw new ConcordException.InvalidRequest(
                    "the count of partitions is " + count + "; it must be from 1 to " + MOST);
        }
    }

    /// Returns the prefix of all its keys.
    public String prefix() {
        return Layout.PARTITION.queue(name);
    }

    /// Returns the key of a partition.
    public Key key(int partition) {
        return Key.of(prefix() + partition);
    }

    Key memberKey(long lease) {
        return Layout.MEMBER.key(name, lease);
    }
}
