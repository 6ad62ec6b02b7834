package concord.simulation.disk;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;

/// What can happen to a file behind the back of its program.
public enum Damage {
    DELETED,
    EMPTIED,
    SHORTENED,
    END_ZEROED,
    SECTOR_ZEROED,
    SECTOR_GARBLED;

    /// Damages a file for good.
    public void strike(Disk disk, Path file, SplittableRandom random) {
        byte[] bytes = disk.read(file);
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        int at = random.nextInt(Math.max(1, used));
        int sector = at - at % Inode.SECTOR_BYTES;
        int sectorEnd = Math.min(bytes.length, sector + Inode.SECTOR_BYTES);
        switch (this) {
            case DELETED -> {
                disk.unlink(file);
                return;
            }
            case EMPTIED -> bytes = new byte[0];
            case SHORTENED -> bytes = Arrays.copyOf(bytes, at);
            case END_ZEROED -> Arrays.fill(bytes, at, bytes.length, (byte) 0);
            case SECTOR_ZEROED -> Arrays.fill(bytes, sector, sectorEnd, (byte) 0);
            case SECTOR_GARBLED -> {
                for (int i = sector; i < sectorEnd; i++) {
                    bytes[i] = (byte) random.nextInt();
                }
            }
        }
        disk.overwrite(file, bytes);
    }
}
