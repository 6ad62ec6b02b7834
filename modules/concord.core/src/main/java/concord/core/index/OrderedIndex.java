package concord.core.index;

import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// A B+ tree with a single writer and lock-free readers.
///
/// Leaves are copy-on-write and published with one release store; splits and merges also replace
/// inner nodes. Readers therefore always see complete nodes. An iterator traverses one leaf as it
/// found it, then locates the next from the root. It is weakly consistent: elements present
/// throughout appear exactly once, and concurrent insertions and removals may or may not be seen.
///
/// This is Bayer and McCreight's tree with the data in the leaves. The key heads are the "poor
/// man's normalized keys" of Graefe, Modern B-Tree Techniques (2011).
///
/// @param <T> the element type
public final class OrderedIndex<T extends Ordered> {

    private static final int MAX_HEIGHT = 16;
    private static final int SPARSE = Leaf.MAX / 4;

    /// Tests count its nodes.
    volatile Node root = Leaf.of(new Object[0]);

    private long size;

    /// The writer's current path from the root to a leaf.
    private final Inner[] path = new Inner[MAX_HEIGHT];

    private final int[] places = new int[MAX_HEIGHT];
    private int height;

    /// An empty index.
    public OrderedIndex() {}

    /// Returns the number of elements. Writer thread only.
    public long size() {
        return size;
    }

    /// Returns the element with a sort key, or null.
    public @Nullable T get(byte[] order) {
        Node node = root;
        while (node instanceof Inner inner) {
            node = inner.child(inner.childOf(order));
        }
        Leaf<T> leaf = leaf(node);
        int index = leaf.position(order, false);
        return leaf.has(order, index) ? leaf.element(index) : null;
    }

    @SuppressWarnings("unchecked") // every other node is a leaf of T
    private Leaf<T> leaf(Node node) {
        return (Leaf<T>) node;
    }

    private Leaf<T> descend(byte[] order) {
        height = 0;
        Node node = root;
        while (node instanceof Inner inner) {
            int place = inner.childOf(order);
            path[height] = inner;
            places[height++] = place;
            node = inner.child(place);
        }
        return leaf(node);
    }

    /// Adds an element. Writer thread only.
    ///
    /// @throws IllegalStateException if its sort key is already present
    public void insert(T element) {
        byte[] order = element.order();
        Leaf<T> leaf = descend(order);
        int index = leaf.position(order, false);
        int count = leaf.count();
        if (leaf.has(order, index)) {
            throw new IllegalStateException("duplicate element");
        }
        Leaf<T> more = leaf.with(index, element);
        if (count < Leaf.MAX) {
            replace(height, more);
        } else {
            // When appending, keep the left leaf full.
            int middle = index == count && isLast() ? count : (count + 1) / 2;
            Leaf<T> right = more.part(middle, count + 1);
            split(height, more.part(0, middle), right.key(0), right);
        }
        size++;
    }

    /// Returns whether the path leads to the last leaf.
    private boolean isLast() {
        for (int i = 0; i < height; i++) {
            if (places[i] != path[i].children() - 1) {
                return false;
            }
        }
        return true;
    }

    /// Replaces the node at a level of the path.
    private void replace(int level, Node node) {
        if (level == 0) {
            root = node;
        } else {
            path[level - 1].child(places[level - 1], node);
        }
    }

    private void split(int level, Node left, byte[] separator, Node right) {
        if (level == 0) {
            root = Inner.of(new byte[][] {separator}, new Node[] {left, right});
            return;
        }
        Inner parent = path[level - 1].split(places[level - 1], left, separator, right);
        int children = parent.children();
        if (children <= Inner.MAX) {
            replace(level - 1, parent);
        } else {
            boolean appends = places[level - 1] == children - 2;
            int middle = appends ? children - 2 : children / 2;
            split(
                    level - 1,
                    parent.part(0, middle),
                    parent.key(middle - 1),
                    parent.part(middle, children));
        }
    }

    /// Removes the element with a sort key. Writer thread only.
    ///
    /// @return false if it was absent
    public boolean remove(byte[] order) {
        Leaf<T> leaf = descend(order);
        int index = leaf.position(order, false);
        if (!leaf.has(order, index)) {
            return false;
        }
        Leaf<T> less = leaf.without(index);
        if (less.count() == 0) {
            drop(height);
        } else if (less.count() >= SPARSE || !join(less)) {
            replace(height, less);
        }
        size--;
        return true;
    }

    /// Removes the empty node at a level of the path.
    private void drop(int level) {
        if (level == 0) {
            root = Leaf.of(new Object[0]);
            return;
        }
        Inner parent = path[level - 1];
        if (parent.children() == 1) {
            drop(level - 1);
        } else {
            collapse(level - 1, parent.without(places[level - 1]));
        }
    }

    /// Merges a leaf with a sibling if the result has room to spare.
    private boolean join(Leaf<T> leaf) {
        if (height == 0) {
            return false;
        }
        Inner parent = path[height - 1];
        int place = places[height - 1];
        int left = leftOfPair(parent, place);
        if (left < 0) {
            return false;
        }
        Leaf<T> one = left == place ? leaf : leaf(parent.child(left));
        Leaf<T> other = left == place ? leaf(parent.child(left + 1)) : leaf;
        if (one.count() + other.count() > Leaf.MAX - SPARSE) {
            return false;
        }
        collapse(height - 1, parent.joined(left, one.joined(other)));
        return true;
    }

    /// Returns the left index of a child and its sibling, or -1 for an only child.
    private static int leftOfPair(Inner parent, int place) {
        return place + 1 < parent.children() ? place : place - 1;
    }

    /// Installs a node that lost a child, merging it with a sibling if both are small. A root with
    /// one child is replaced by that child.
    private void collapse(int level, Inner node) {
        if (level == 0) {
            Node top = node;
            while (top instanceof Inner inner && inner.children() == 1) {
                top = inner.child(0);
            }
            root = top;
            return;
        }
        Inner parent = path[level - 1];
        int place = places[level - 1];
        int left = leftOfPair(parent, place);
        if (node.children() < Inner.MAX / 4 && left >= 0) {
            Inner one = left == place ? node : (Inner) parent.child(left);
            Inner other = left == place ? (Inner) parent.child(left + 1) : node;
            if (one.children() + other.children() <= Inner.MAX * 3 / 4) {
                collapse(level - 1, parent.joined(left, one.joined(parent.key(left), other)));
                return;
            }
        }
        replace(level, node);
    }

    /// Iterates upward from a sort key, or from the start if it is null.
    public Iterator<T> ascending(byte @Nullable [] fromInclusive) {
        return new Ascending(fromInclusive);
    }

    /// Iterates downward from just below a sort key, or from the end if it is null.
    public Iterator<T> descending(byte @Nullable [] toExclusive) {
        return new Descending(toExclusive);
    }

    /// Finds the leaf with the first element after `key`, or at it if `inclusive`. A null key finds
    /// the first leaf.
    private @Nullable Leaf<T> leafFrom(Node node, byte @Nullable [] key, boolean inclusive) {
        if (!(node instanceof Inner inner)) {
            Leaf<T> leaf = leaf(node);
            int index = key == null ? 0 : leaf.position(key, !inclusive);
            return index < leaf.count() ? leaf : null;
        }
        for (int i = key == null ? 0 : inner.childOf(key); i < inner.children(); i++) {
            Leaf<T> found = leafFrom(inner.child(i), key, inclusive);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /// Finds the leaf with the last element before `key`. A null key finds the last leaf.
    private @Nullable Leaf<T> leafBefore(Node node, byte @Nullable [] key) {
        if (!(node instanceof Inner inner)) {
            Leaf<T> leaf = leaf(node);
            int index = key == null ? leaf.count() : leaf.position(key, false);
            return index > 0 ? leaf : null;
        }
        for (int i = key == null ? inner.children() - 1 : inner.childOf(key); i >= 0; i--) {
            Leaf<T> found = leafBefore(inner.child(i), key);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private final class Ascending implements Iterator<T> {

        private @Nullable Leaf<T> leaf;
        private int index;

        Ascending(byte @Nullable [] from) {
            seek(from, true);
        }

        private void seek(byte @Nullable [] key, boolean inclusive) {
            Leaf<T> found = leafFrom(root, key, inclusive);
            leaf = found;
            index = found == null || key == null ? 0 : found.position(key, !inclusive);
        }

        @Override
        public boolean hasNext() {
            return leaf != null;
        }

        @Override
        public T next() {
            Leaf<T> at = leaf;
            if (at == null) {
                throw new NoSuchElementException();
            }
            T element = at.element(index++);
            if (index == at.count()) {
                seek(element.order(), false);
            }
            return element;
        }
    }

    private final class Descending implements Iterator<T> {

        private @Nullable Leaf<T> leaf;
        private int index;

        Descending(byte @Nullable [] to) {
            seek(to);
        }

        private void seek(byte @Nullable [] key) {
            Leaf<T> found = leafBefore(root, key);
            leaf = found;
            index =
                    found == null
                            ? 0
                            : (key == null ? found.count() : found.position(key, false)) - 1;
        }

        @Override
        public boolean hasNext() {
            return leaf != null;
        }

        @Override
        public T next() {
            Leaf<T> at = leaf;
            if (at == null) {
                throw new NoSuchElementException();
            }
            T element = at.element(index--);
            if (index < 0) {
                seek(element.order());
            }
            return element;
        }
    }
}
