package concord.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// The keys of a trial, divided among writers, and values that identify their put.
///
/// No two writers share a key, so the value last acknowledged for a key is known exactly without
/// any bookkeeping during the load. Keys are shuffled with a fixed seed: a writer walks them in the
/// same order in every run, and that order does not favour a store that sorts or hashes them.
final class Dataset {
    static final int KEY_BYTES = 16;
    static final int VALUE_BYTES = 100;

    /// etcd refuses puts while more than 5000 wait to be applied.
    private static final int FILL_WINDOW = 4_000;

    /// Filler that does not compress.
    private static final byte[] FILLER = new byte[VALUE_BYTES];

    static {
        new Random(7).nextBytes(FILLER);
    }

    private final List<Writer> writers;

    Dataset(int keys, int writers) {
        if (keys < writers) {
            throw new IllegalArgumentException(writers + " writers need at least as many keys");
        }
        var shuffled = new ArrayList<>(IntStream.range(0, keys).mapToObj(Dataset::key).toList());
        Collections.shuffle(shuffled, new Random(42));
        this.writers =
                IntStream.range(0, writers)
                        .mapToObj(
                                first -> IntStream.iterate(first, k -> k < keys, k -> k + writers))
                        .map(own -> own.mapToObj(shuffled::get).toArray(byte[][]::new))
                        .map(Writer::new)
                        .toList();
    }

    List<Writer> writers() {
        return writers;
    }

    /// Puts every key once, so that later puts replace and do not grow the store.
    static void fill(Target target, List<Writer> writers) {
        var puts = new Window(FILL_WINDOW);
        for (var writer : writers) {
            for (int i = 0; i < writer.keys(); i++) {
                puts.awaitRoom();
                puts.add(writer.put(target));
            }
        }
        puts.awaitAll();
    }

    private static byte[] key(int number) {
        return "key-%012d".formatted(number).getBytes(US_ASCII);
    }

    /// One thread's share of the keys, written in a cycle.
    static final class Writer {
        private final byte[][] keys;
        private long written;
        private int next;
        private int reading;

        private Writer(byte[][] keys) {
            this.keys = keys;
        }

        int keys() {
            return keys.length;
        }

        byte[] key(int index) {
            return keys[index];
        }

        /// The number of puts so far.
        long written() {
            return written;
        }

        /// Puts the next value to the next key.
        CompletableFuture<?> put(Target target) {
            var done = target.put(keys[next], value(keys[next], written));
            written++;
            next = next + 1 == keys.length ? 0 : next + 1;
            return done;
        }

        /// Reads the next key, and checks that its value was written to that key.
        CompletableFuture<?> read(Target target) {
            byte[] key = keys[reading];
            reading = reading + 1 == keys.length ? 0 : reading + 1;
            return target.read(key)
                    .thenAccept(found -> {
                        if (found.isEmpty() || Arrays.mismatch(key, found.get()) != KEY_BYTES) {
                            throw new IllegalStateException(
                                    "the key has a value that was not written to it: "
                                            + new String(key, US_ASCII));
                        }
                    });
        }

        /// The value that a key must have once all puts so far are acknowledged.
        byte[] expected(int index) {
            long rounds = (written - 1 - index) / keys.length;
            return value(keys[index], index + rounds * keys.length);
        }

        private static byte[] value(byte[] key, long stamp) {
            var value = FILLER.clone();
            System.arraycopy(key, 0, value, 0, KEY_BYTES);
            ByteBuffer.wrap(value).putLong(KEY_BYTES, stamp);
            return value;
        }
    }
}
