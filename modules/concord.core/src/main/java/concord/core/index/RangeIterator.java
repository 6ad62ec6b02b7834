package concord.core.index;

import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Iterates over a range of an [OrderedIndex], in either direction.
///
/// It traverses one leaf as it found it, and takes the next from the same parent. A parent that has
/// been replaced keeps the leaves that it had, so they still hold all that was present throughout.
/// After the parent's last leaf, it seeks from the root again.
final class RangeIterator<T extends Ordered> implements Iterator<T> {

    private final OrderedIndex<T> tree;

    /// 1 upward, -1 downward.
    private final int step;

    /// The bounds, inclusive and exclusive. The one that lies behind is null except in a seek.
    private byte @Nullable [] from;

    private byte @Nullable [] to;

    private @Nullable Inner parent;
    private int place;
    private Leaf<T> leaf = Leaf.empty();
    private int index;

    /// The number of the leaf's elements that have yet to be returned.
    private int left;

    private boolean isLastLeaf;

    @SuppressWarnings("unused") // see Ordered#prefetch
    private long prefetched;

    RangeIterator(OrderedIndex<T> tree, byte @Nullable [] from, byte @Nullable [] to, int step) {
        this.tree = tree;
        this.from = from;
        this.to = to;
        this.step = step;
        seek();
    }

    @Override
    public boolean hasNext() {
        if (left == 0 && !isLastLeaf) {
            advance();
        }
        return left > 0;
    }

    @Override
    public T next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        T element = leaf.element(index);
        index += step;
        left--;
        return element;
    }

    private void advance() {
        Node next = sibling();
        if (next != null) {
            place += step;
            if (!enter(next)) {
                isLastLeaf = true;
            }
        } else {
            byte[] last = leaf.key(index - step);
            setBoundBehind(step > 0 ? Ordered.successor(last) : last);
            seek();
        }
    }

    private @Nullable Node sibling() {
        int next = place + step;
        return parent != null && next >= 0 && next < parent.children() ? parent.child(next) : null;
    }

    private void seek() {
        parent = null;
        if (!descend(tree.root)) {
            isLastLeaf = true;
        }
        setBoundBehind(null);
    }

    private void setBoundBehind(byte @Nullable [] bound) {
        if (step > 0) {
            from = bound;
        } else {
            to = bound;
        }
    }

    /// Enters the first leaf below a node that has elements of the range, if there is one.
    private boolean descend(Node node) {
        if (!(node instanceof Inner inner)) {
            return enter(node);
        }
        int low = from == null ? 0 : inner.childOf(from);
        int high = to == null ? inner.children() - 1 : inner.childOf(to);
        for (int i = step > 0 ? low : high; low <= i && i <= high; i += step) {
            parent = inner;
            place = i;
            if (descend(inner.child(i))) {
                return true;
            }
        }
        return false;
    }

    /// Enters a leaf if it has elements of the range.
    private boolean enter(Node node) {
        Leaf<T> found = tree.leaf(node);
        int begin = from == null ? 0 : found.position(from, false);
        int end = to == null ? found.count() : found.position(to, false);
        if (begin >= end) {
            return false;
        }
        leaf = found;
        index = step > 0 ? begin : end - 1;
        left = end - begin;
        isLastLeaf = step > 0 ? end < found.count() : begin > 0;
        Node next = isLastLeaf ? null : sibling();
        prefetched = (next == null ? 0 : next.count()) + found.prefetch(begin, end);
        return true;
    }
}
