package concord.reliability.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A machine with a member on it: its process, its disk, its clock.
public final class Machine {

    /// The port of the agent.
    public static final int AGENT_PORT = 7900;

    /// The port for etcd clients.
    public static final int ETCD_PORT = 2379;

    /// The default port for HTTP and gRPC.
    public static final int CLIENT_PORT = 4000;

    /// The port for metrics and the readiness probe, in a run with applications.
    public static final int METRICS_PORT = 9568;

    static final String PAGE = "faults";

    private static final String LOG = "raft";

    private final int number;
    private final Path directory;
    private final Launch launch;
    private final Setup usual;
    private final Disk disk;
    private final Output output;
    private Setup setup;
    private @Nullable Process process;
    private volatile boolean mayEnd;

    Machine(int number, Path directory, Launch launch, Setup usual, Disk disk) {
        this.number = number;
        this.directory = directory;
        this.launch = launch;
        this.usual = usual;
        this.setup = usual;
        this.disk = disk;
        this.output = new Output(name(), directory.resolve("output"));
    }

    /// Its number, from 1.
    public int number() {
        return number;
    }

    /// The member's name.
    public String name() {
        return "n" + number;
    }

    /// Returns the agent's address.
    public String address() {
        return Network.address(number);
    }

    /// Returns the data directory.
    public Path data() {
        return directory.resolve("data");
    }

    /// Returns the default setup.
    public Setup usual() {
        return usual;
    }

    /// Restarts the process with the given setup.
    public synchronized void restart(Setup with) {
        kill();
        setup = with;
        start();
    }

    /// Starts the process if it is not running. Does not wait for readiness.
    public synchronized void start() {
        if (isRunning()) {
            return;
        }
        mayEnd = false;
        try {
            process =
                    launch.prepare(setup, directory, data(), directory.resolve(PAGE))
                            .redirectOutput(output.forNewProcess())
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Ends the process, and restores an empty disk and the default setup.
    public synchronized void reset() {
        kill();
        empty();
        setup = usual;
    }

    /// Whether it is set up with another build than the one under test.
    public synchronized boolean runsOtherBuild() {
        return !setup.image().equals(usual.image());
    }

    /// Whether the process is alive, even if paused.
    public synchronized boolean isRunning() {
        return process != null && process.isAlive();
    }

    /// Whether the process exited unexpectedly.
    public synchronized boolean endedByItself() {
        return process != null && !process.isAlive() && !mayEnd;
    }

    /// Treats an exit as expected until the next start.
    public synchronized void mayEnd() {
        mayEnd = true;
    }

    /// Sends SIGKILL.
    public synchronized void kill() {
        mayEnd = true;
        if (process != null) {
            process.destroyForcibly();
            awaitEnd(Duration.ofSeconds(30));
        }
    }

    /// Stops the process gracefully, and kills it after the time limit.
    public synchronized void stop(Duration limit) {
        terminate();
        awaitEnd(limit);
        kill();
    }

    /// Sends SIGTERM, and does not wait.
    public synchronized void terminate() {
        mayEnd = true;
        if (process != null) {
            process.destroy();
        }
    }

    /// Whether the process was told to end, or has a fault that may end it.
    public boolean isExpectedToEnd() {
        return mayEnd;
    }

    /// Completes with the exit code of the process that was started last.
    public synchronized CompletableFuture<Integer> exit() {
        return Objects.requireNonNull(process).onExit().thenApply(Process::exitValue);
    }

    private void awaitEnd(Duration limit) {
        try {
            if (process != null) {
                process.waitFor(limit);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Discards the dead process's unsynced writes.
    ///
    /// @param anySectors whether arbitrary sectors survive, rather than a prefix
    /// @return the number of bytes lost
    public long losePower(boolean anySectors, RandomGenerator random) {
        return Files.exists(data()) ? PowerLoss.strike(data(), disk, anySectors, random) : 0;
    }

    /// Deletes all data of the dead process.
    public void empty() {
        Tools.empty(data());
        disk.forgetFiles();
    }

    /// Whether the disk has a segment of the log.
    public boolean hasLog() {
        return Tools.contains(data().resolve(LOG), "log_");
    }

    /// Removes only the dead process's log, snapshots and votes.
    public void loseLog() {
        Tools.empty(lost());
        move(data().resolve(LOG), lost().resolve(LOG));
    }

    /// Undoes [#loseLog].
    public void restoreLog() {
        Tools.empty(data().resolve(LOG));
        Tools.run("rmdir", data().resolve(LOG).toString());
        move(lost().resolve(LOG), data().resolve(LOG));
    }

    private Path lost() {
        return directory.resolve("lost");
    }

    /// Deletes the lock files, as a start script does that takes them for stale.
    public void deleteLockFiles() {
        Tools.run("sh", "-c", "rm -f \"$0\"/lock* \"$0\"/raft/*/in_use.lock", data().toString());
    }

    /// Runs a second process on the data until it ends or the time is up, and returns its last
    /// lines.
    public String runSecondProcess(Duration limit) {
        Output said = new Output(name(), directory.resolve("second-output"));
        try {
            Process second =
                    launch.prepareSecond(usual, directory, data())
                            .redirectOutput(said.forNewProcess())
                            .start();
            second.onExit()
                    .completeOnTimeout(second, limit.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            second.destroyForcibly().onExit().join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return said.lastLines();
    }

    /// Flips a bit in any file of the dead process.
    public Damage flipBit(RandomGenerator random) {
        return Damage.flip(data(), random);
    }

    /// Moves the dead process's data to a separate in-memory disk.
    ///
    /// @param megabytes the free space to leave
    public void toSmallDisk(long megabytes) {
        Path before = directory.resolve("before");
        move(data(), before);
        Tools.empty(data());
        long size = megabytes + Tools.megabytes(before);
        Tools.run("mount", "-t", "tmpfs", "-o", "size=" + size + "m", "tmpfs", data().toString());
        Tools.run("cp", "-a", before + "/.", data().toString());
        Tools.run("rm", "-r", before.toString());
        disk.forgetFiles();
    }

    /// Moves the data of the dead process back to the usual disk.
    public void toUsualDisk() {
        Path before = directory.resolve("before");
        Tools.empty(before);
        Tools.run("cp", "-a", data() + "/.", before.toString());
        Tools.run("umount", data().toString());
        Tools.run("rmdir", data().toString());
        move(before, data());
        disk.forgetFiles();
    }

    /// Returns the free space on the data disk.
    public long roomMegabytes() {
        return data().toFile().getUsableSpace() >> 20;
    }

    private static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Suspends the process.
    public synchronized void pause() {
        signal("-STOP");
    }

    /// Resumes the process.
    public synchronized void resume() {
        signal("-CONT");
    }

    private void signal(String signal) {
        if (process != null && process.isAlive()) {
            // A member that was removed may exit at any moment.
            Tools.run(
                    "sh", "-c", "kill $0 $1 || ! kill -0 $1", signal, Long.toString(process.pid()));
        }
    }

    /// Sets its wall clock ahead, or back.
    public void shiftClock(Duration ahead) {
        disk.clockOffsetNanos(ahead.toNanos());
    }

    /// Makes each sync take longer.
    public void slowDisk(int millis) {
        disk.syncDelayMillis(millis);
    }

    /// Blocks all syncs, or lets them go on.
    public void hangDisk(boolean hangs) {
        disk.syncsHang(hangs);
    }

    /// Makes every sync, or every write, fail. The member may end then.
    public synchronized void failingDisk(boolean syncs, boolean writes) {
        mayEnd |= syncs || writes;
        disk.syncsFail(syncs);
        disk.writesFail(writes);
    }

    /// Makes every sync fail and leave its bytes only in the cache, until [#failingDisk] ends it.
    public synchronized void failingWriteBack() {
        mayEnd = true;
        disk.writeBacksFail();
    }

    /// Whether there are bytes that no sync will write.
    public boolean hasFailedWriteBack() {
        return disk.hasCachedOnly();
    }

    /// Kills the process after this many more snapshot renames; 0 disables it.
    public synchronized void dieAfterRenames(int count) {
        mayEnd |= count > 0;
        disk.dieAfterRenames(count);
    }

    /// Whether clock and disk are under control, once the member is open.
    public boolean isUnderControl() {
        return disk.isInUse();
    }

    /// Returns the output of the current process.
    public List<String> output() {
        return output.lines();
    }

    /// Returns the last lines of the output.
    public String lastLines() {
        return output.lastLines();
    }

    Optional<String> failedAssertion() {
        return output.failedAssertion();
    }
}
