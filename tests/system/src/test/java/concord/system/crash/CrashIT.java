package concord.system.crash;

import static org.junit.jupiter.api.Assertions.assertFalse;

import example.packages.PackageIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Loads a package index while repeatedly killing the storing process, and checks after each
/// restart that no acknowledged write is lost or damaged.
///
/// Uses a sample and three kills unless `crash-test` overrides that. `-Dseed=` repeats a kill
/// schedule; the state that each kill hits depends on the machine.
@Tag("long")
class CrashIT {
    private static final long SEED = Long.getLong("seed", System.nanoTime() & 0xffff_ffffL);
    private static final int KILLS = Integer.getInteger("kills", 3);

    @TempDir Path directory;

    @Test
    void anEmbeddedStoreKeepsWhatItAcknowledged() throws Exception {
        Path file = packages();
        Path log = directory.resolve("log");
        crash("embedded", file, log, new EmbeddedCrashTarget(file, directory.resolve("data"), log));
    }

    @Test
    void aServerKeepsWhatItAcknowledged() throws Exception {
        Path file = packages();
        Path log = directory.resolve("log");
        crash("server", file, log, new HttpCrashTarget(directory.resolve("data"), log));
    }

    private void crash(String name, Path file, Path log, CrashTarget target) throws Exception {
        Ledger ledger = new Ledger(PackageIndex.read(file));
        RandomGenerator random = new SplittableRandom(SEED);
        long start = System.nanoTime();
        int killed = 0;
        int killedOpening = 0;
        IO.println(
                "%s: %,d documents, %d kills, seed %d"
                        .formatted(name, ledger.documents().size(), KILLS, SEED));
        for (int left = KILLS; left > 0; left--) {
            Kill kill = Kill.random(random, ledger.missing(), left);
            ledger.started(kill);
            if (target.run(ledger, kill)) {
                killed++;
                killedOpening += ledger.hasLooked() ? 0 : 1;
            }
            IO.println(
                    "  %s%s: %,d acknowledged"
                            .formatted(
                                    kill,
                                    ledger.hasLooked() ? "" : " (opening)",
                                    ledger.acknowledged()));
        }
        // Once to store the rest, and once to see that it is there.
        for (int i = 0; i < 2; i++) {
            Kill none = Kill.none();
            ledger.started(none);
            assertFalse(target.run(ledger, none), "killed by someone else");
        }
        ledger.assertComplete();
        IO.println(
                ("  %,d acknowledged, 0 lost, 0 damaged; %,d found that were not acknowledged, all"
                                + " equal; %d kills, %d of them while opening; %d torn ends cut;"
                                + " %,d s")
                        .formatted(
                                ledger.acknowledged(),
                                ledger.unacknowledgedButThere(),
                                killed,
                                killedOpening,
                                tornEnds(log),
                                (System.nanoTime() - start) / 1_000_000_000));
    }

    private static long tornEnds(Path log) throws IOException {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.filter(line -> line.contains("A crash had cut the last write")).count();
        }
    }

    private Path packages() throws IOException {
        String file = System.getProperty("packages", "");
        return file.isEmpty() ? Sample.write(directory.resolve("packages")) : Path.of(file);
    }
}
