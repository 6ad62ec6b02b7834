package concord.core.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.property.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Iterators skip what is retired at their revision, and nothing else, while runs of elements are
/// inserted, retired, revived and removed, so that nodes of all levels split and merge.
class RetiredElementsTest {

    private static final int NUMBERS = 20_000;
    private static final long LIVE = Long.MAX_VALUE;

    private record Item(int number) implements Ordered {
        @Override
        public byte[] order() {
            return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        }
    }

    /// An index, and the revision at which each of its elements was retired.
    private static final class Pair {
        final OrderedIndex<Item> index = new OrderedIndex<>();
        final NavigableMap<Integer, Long> ends = new TreeMap<>();
        long revision;

        /// Takes one revision. Only what was retired by `floor` may be removed.
        void change(RandomGenerator random, long floor) {
            revision++;
            int from = random.nextInt(-2_000, NUMBERS);
            int to = Math.min(NUMBERS, from + random.nextInt(1 << random.nextInt(14)) + 1);
            int kind = random.nextInt(5);
            int stride = random.nextBoolean() ? 1 : random.nextInt(1, 100);
            for (int i = Math.max(0, from); i < to; i += stride) {
                Item item = new Item(i);
                Long end = ends.get(i);
                if (kind < 2 && end == null) {
                    index.insert(item);
                    ends.put(i, LIVE);
                } else if (kind == 0) {
                    index.revive(item.order());
                    ends.put(i, LIVE);
                } else if ((kind == 2 || kind == 3) && end != null && end == LIVE) {
                    index.retire(item.order(), revision);
                    ends.put(i, revision);
                } else if (kind == 4 && end != null && end <= floor) {
                    index.remove(item.order());
                    ends.remove(i);
                }
            }
        }

        List<Integer> notRetiredAt(long revision, int from, int to) {
            return ends.subMap(from, to).entrySet().stream()
                    .filter(it -> it.getValue() > revision)
                    .map(it -> it.getKey())
                    .toList();
        }

        Iterator<Item> iterator(long revision, int from, int to, boolean up) {
            byte[] low = new Item(from).order();
            byte[] high = new Item(to).order();
            return up
                    ? index.ascending(low, high, revision)
                    : index.descending(low, high, revision);
        }
    }

    @Test
    @Tag("long")
    void thePresentIsExactlyWhatIsLiveAndThePastMissesNothing() {
        Seeds.each(
                8,
                random -> {
                    Pair pair = new Pair();
                    for (int i = 0; i < 200; i++) {
                        pair.change(random, pair.revision);
                        int from = random.nextInt(NUMBERS);
                        int to = random.nextInt(from, NUMBERS + 1);
                        boolean up = random.nextBoolean();
                        for (long exact : new long[] {pair.revision, OrderedIndex.ALL_REVISIONS}) {
                            assertEquals(
                                    pair.notRetiredAt(exact, from, to),
                                    sorted(pair.iterator(exact, from, to, up), up, () -> {}));
                        }
                        long past = random.nextLong(pair.revision);
                        assertIncludes(
                                pair.notRetiredAt(past, from, to),
                                sorted(pair.iterator(past, from, to, up), up, () -> {}));
                        assertBitsAreExact(pair.index.root);
                    }
                });
    }

    @Test
    void anIteratorMissesNothingOfItsRevisionWhileLaterOnesAreWritten() {
        Seeds.each(
                8,
                random -> {
                    Pair pair = new Pair();
                    for (int round = 0; round < 10; round++) {
                        for (int i = 0; i < 20; i++) {
                            pair.change(random, pair.revision);
                        }
                        long pinned = pair.revision;
                        List<Integer> live = pair.notRetiredAt(pinned, 0, NUMBERS);
                        boolean up = random.nextBoolean();
                        Runnable writer =
                                () -> {
                                    if (random.nextInt(live.size() / 20 + 2) == 0) {
                                        pair.change(random, pinned);
                                    }
                                };
                        assertIncludes(
                                live, sorted(pair.iterator(pinned, 0, NUMBERS, up), up, writer));
                    }
                });
    }

    /// An iterator enters only nodes whose bit is set, so it never enters one in vain.
    private static void assertBitsAreExact(Node node) {
        if (node instanceof Inner inner) {
            for (int i = 0; i < inner.children(); i++) {
                assertEquals(inner.child(i).live != 0, (inner.live >>> i & 1) != 0);
                assertBitsAreExact(inner.child(i));
            }
        }
    }

    private static void assertIncludes(List<Integer> expected, List<Integer> found) {
        assertEquals(expected, found.stream().filter(new HashSet<>(expected)::contains).toList());
    }

    private static List<Integer> sorted(Iterator<Item> items, boolean up, Runnable afterEach) {
        List<Integer> found = new ArrayList<>();
        items.forEachRemaining(item -> {
            assertTrue(
                    found.isEmpty()
                            || (up
                                    ? item.number > found.getLast()
                                    : item.number < found.getLast()));
            found.add(item.number);
            afterEach.run();
        });
        return up ? found : found.reversed();
    }
}
