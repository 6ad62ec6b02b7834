package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Value;
import concord.raft.Directories;
import concord.raft.Durable;
import concord.raft.Hidden;
import concord.raft.LogOwner;
import concord.raft.cluster.ClusterId;
import concord.raft.disk.directory.DataDirectory;
import concord.raft.disk.directory.GroupReplacement;
import concord.raft.disk.log.SyncedIndex;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// POSIX drops a file lock when its process closes any descriptor of the file. No other process
/// gets in that way, and none is locked out by a dead owner.
class SecondOwnerTest {

    private static final String CLASSES =
            System.getProperty("java.class.path")
                    + File.pathSeparator
                    + System.getProperty("jdk.module.path");

    @TempDir Path directory;
    @TempDir Path copy;

    /// The other process. It holds the directory until it is killed.
    public static final class Other {
        private static final List<SyncedIndex> LOGS = new ArrayList<>();

        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (DataDirectory _ = Directories.open(Path.of(arguments[0]), "n1", "concord")) {
                Path group = Path.of(arguments[0], "group");
                if (Files.exists(group)) {
                    LOGS.add(new SyncedIndex(group, false));
                }
                System.out.println("open " + ProcessHandle.current().pid());
                Thread.sleep(60_000);
            } catch (RuntimeException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    @Test
    @Tag("system")
    void aSecondClassLoaderIsRefusedAndTheLockStays() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : CLASSES.split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (DataDirectory _ = open(directory);
                var loader =
                        new URLClassLoader(
                                urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                            @Override
                            protected Class<?> loadClass(String name, boolean resolve)
                                    throws ClassNotFoundException {
                                Class<?> known = findLoadedClass(name);
                                return known == null && name.startsWith("concord.")
                                        ? findClass(name)
                                        : super.loadClass(name, resolve);
                            }
                        }) {
            var open =
                    loader.loadClass(DataDirectory.class.getName()).getMethod("lock", Path.class);
            Throwable refused =
                    assertThrows(
                                    InvocationTargetException.class,
                                    () -> open.invoke(null, directory))
                            .getCause();
            assertTrue(String.valueOf(refused).contains("in this process"), "" + refused);
            assertTrue(isLocked());
        }
    }

    @Test
    @Tag("long")
    void aCopyByTheOwnerLetsNoProcessInAndOpensElsewhere() throws IOException {
        try (DataDirectory _ = open(directory)) {
            for (Path file : Durable.list(directory)) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
            String own = "(process " + ProcessHandle.current().pid() + ")";
            String refused = answer(directory);
            assertTrue(refused.contains("is in use by another member " + own), refused);
            assertTrue(answer(copy).startsWith("open"));
        }
        assertTrue(answer(directory).startsWith("open"));
    }

    /// For processes in other containers, which cannot see the owner.
    @Test
    @Tag("system")
    void aMemberLocksAgainAfterACopy() throws IOException {
        try (Concord _ = new Durable(directory).open()) {
            Files.copy(directory.resolve("lock"), copy.resolve("lock"));
            Durable.await(this::isLocked);
        }
    }

    /// The test holds the monitor of the lock, so the owner renews nothing, as if it were paused.
    @Test
    void deletedLockFilesLetNoProcessInAndAreLockedAgain() throws IOException {
        try (DataDirectory data = open(directory);
                var log =
                        new SyncedIndex(
                                Files.createDirectories(data.group(ClusterId.random())), false)) {
            log.raise(1);
            synchronized (Hidden.field(data, "lock")) {
                Files.delete(directory.resolve("lock"));
                Files.delete(directory.resolve("lock.owner"));
                String refused = answer(directory);
                assertTrue(refused.contains("is in use by another member"), refused);
            }
            Durable.await(() -> Files.exists(directory.resolve("lock.owner")));
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("system")
    void aMemberRegainsBothLocksAndGoesOn(LogOwner owner) throws IOException {
        Durable member = new Durable(directory, owner);
        try (Concord concord = member.open()) {
            Path synced = member.log().resolveSibling(SyncedIndex.FILE);
            assertTrue(isLocked(synced));
            Files.copy(synced, copy.resolve(SyncedIndex.FILE));
            Files.delete(directory.resolve("lock"));
            Durable.await(() -> Files.exists(directory.resolve("lock")));
            Durable.await(() -> isLocked() && isLocked(synced));
            concord.store().put("key", Value.of(1));
        }
    }

    /// Its parent never collects it, as in a container without an init process.
    @Test
    @Tag("system")
    void aKilledOwnerThatStaysAZombieDoesNotHoldTheLock() throws IOException {
        Process parent = start(directory, "sh", "-c", "\"$@\" & exec sleep 60", "sh");
        try {
            String pid = parent.inputReader().readLine().substring("open ".length());
            ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
            Durable.await(() -> !isLocked());
            open(directory).close();
        } finally {
            parent.destroyForcibly();
        }
    }

    @Test
    void aLogThatAnotherProcessHasLockedIsNotInPlace() throws IOException {
        Path group = Files.createDirectory(directory.resolve("group"));
        try (var log = new SyncedIndex(group, false)) {
            Files.copy(group.resolve(SyncedIndex.FILE), copy.resolve("drops the lock"));
            Process other = start(directory);
            try {
                assertTrue(other.inputReader().readLine().startsWith("open"));
                assertFalse(log.isInPlace());
            } finally {
                other.destroyForcibly().onExit().join();
            }
        }
    }

    /// The other process has ended by then, but may have changed what the recovery has read.
    @Test
    void aPausedRecoveryCommitsNothingAfterAnotherProcessWasIn() throws IOException {
        try (DataDirectory data = open(directory)) {
            synchronized (Hidden.field(data, "lock")) {
                Files.delete(directory.resolve("lock"));
                Files.delete(directory.resolve("lock.owner"));
                assertTrue(answer(directory).startsWith("open"));
            }
            assertThrows(
                    IOException.class, () -> new GroupReplacement(data).commit(ClusterId.random()));
            assertFalse(Files.exists(directory.resolve("cluster")));
        }
    }

    @Test
    void aChangedInodeNumberOfTheLockDoesNotEndARecovery() throws IOException {
        try (DataDirectory data = open(directory)) {
            Hidden.set(Hidden.field(data, "lock"), "fileKey", "another number");
            new GroupReplacement(data).commit(ClusterId.random());
            assertTrue(Files.exists(directory.resolve("cluster")));
        }
    }

    private static DataDirectory open(Path data) {
        return Directories.open(data, "n1", "concord");
    }

    private boolean isLocked() {
        return isLocked(directory.resolve("lock"));
    }

    private static boolean isLocked(Path file) {
        try {
            Object inode = Files.getAttribute(file, "unix:ino");
            return Files.readString(Path.of("/proc/locks")).contains(":" + inode + " ");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String answer(Path data) throws IOException {
        Process other = start(data);
        try {
            return other.inputReader().readLine();
        } finally {
            other.destroyForcibly().onExit().join();
        }
    }

    private static Process start(Path data, String... launcher) throws IOException {
        String java = ProcessHandle.current().info().command().orElseThrow();
        Stream<String> other = Stream.of(java, "-cp", CLASSES, Other.class.getName(), "" + data);
        return new ProcessBuilder(Stream.concat(Stream.of(launcher), other).toList())
                .redirectErrorStream(true)
                .start();
    }
}
