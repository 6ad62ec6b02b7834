package concord.core.hold;

import concord.core.Key;

/// A key in a queue, with the rule that decides when it holds.
///
/// @param revision the key's create revision, which is its fencing token
/// @param permits it holds once it waits for fewer than this many keys
public record Place(Layout layout, Key key, long revision, int permits) {

    /// Whether it waits for another key of its queue, which was created at the given revision.
    public boolean waitsFor(Key other, long created) {
        return created < revision && layout.waitsFor(other);
    }
}
