package concord.simulation.world;

import concord.simulation.Dice;
import org.apache.ratis.util.SizeInBytes;

/// The sizes of a seed, in place of those that are constants in the product.
public record Sizes(
        int batchBytes,
        int windowBytes,
        int appendEntries,
        int segmentBytes,
        int chunkBytes,
        int snapshotLogBytes) {

    static Sizes choose(Dice dice) {
        return new Sizes(
                dice.oneOf(150, 1000, 1 << 16),
                dice.oneOf(1500, 1 << 20, 1 << 20),
                dice.oneOf(1, 3, 20, 1024),
                dice.oneOf(1024, 4096, 32768),
                dice.oneOf(500, 1 << 16),
                dice.oneOf(700, 4000, 1 << 20));
    }

    public static int batch() {
        return Host.current().world.sizes.batchBytes;
    }

    /// What may be pending or in flight.
    public static long window() {
        return Host.current().world.sizes.windowBytes;
    }

    public static long entriesInAppend() {
        return Host.current().world.sizes.appendEntries;
    }

    public static SizeInBytes segment() {
        return SizeInBytes.valueOf(Host.current().world.sizes.segmentBytes);
    }

    public static SizeInBytes chunk() {
        return SizeInBytes.valueOf(Host.current().world.sizes.chunkBytes);
    }

    public static SizeInBytes preallocated() {
        return SizeInBytes.valueOf(1024);
    }
}
