package concord.core.recipe;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Delete;
import concord.core.Entry;
import concord.core.Store;
import concord.core.hold.Layout;
import concord.core.hold.PlaceReader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/// One holder or waiter of a lock, an election or a partition. Every key in a queue is one, even if
/// no recipe has written it, because the waiters behind it count it.
///
/// @param kind the recipe
/// @param name the name of the lock or election
/// @param holder the name that the process has given itself; empty if it has given none
/// @param ahead the number of claims that it waits for. It is 0 for a holder, but only the users of
///   a semaphore know how many of its claims hold a permit
/// @param since the log time at which it began to hold or to wait, unless that is older than the
///   history
/// @param entry its key in the store
/// @since 0.4.0
public record Claim(
        Kind kind, String name, String holder, int ahead, Optional<Instant> since, Entry entry) {

    private static final String THIS_PROCESS = ProcessHandle.current().pid() + "@" + host();

    /// The recipes that have holders.
    public enum Kind {
        /// An [Election].
        ELECTION(Layout.ELECTION),
        /// A [Lock].
        LOCK(Layout.LOCK),
        /// The shared side of a [ReadWriteLock].
        READ_LOCK(Layout.READ_LOCK),
        /// The exclusive side of a [ReadWriteLock].
        WRITE_LOCK(Layout.WRITE_LOCK),
        /// A [Semaphore].
        SEMAPHORE(Layout.SEMAPHORE),
        /// A lock of the provider for ShedLock, which has no waiters.
        SHEDLOCK(Layout.SHEDLOCK),
        /// One of the [Partitions] of a group, which has no waiters. Its name is like `relay/7`.
        ///
        /// @since 0.9.0
        PARTITION(Layout.PARTITION);

        private final Layout layout;

        Kind(Layout layout) {
            this.layout = layout;
        }

        /// Returns the prefix of all keys of this recipe, such as `locks/`.
        ///
        /// @since 0.5.0
        public String prefix() {
            return layout.root();
        }

        Layout layout() {
            return layout;
        }

        /// Returns the name in lower case, such as `read-lock`.
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /// Returns `PID@HOST`, the name that the holders in this process have by default.
    public static String thisProcess() {
        return THIS_PROCESS;
    }

    /// Prefers the kernel's name, since the JDK also asks the DNS, which can take seconds.
    private static String host() {
        try {
            Path kernel = Path.of("/proc/sys/kernel/hostname");
            return Files.isReadable(kernel)
                    ? Files.readString(kernel).strip()
                    : InetAddress.getLocalHost().getHostName();
        } catch (IOException e) {
            return System.getenv().getOrDefault("HOSTNAME", "localhost");
        }
    }

    /// Lists the claims whose names begin with a prefix, with the waiters of each name in order. It
    /// leaves out the keys that the caller may not read; [#list(Store, String, Consumer)] tells
    /// where those are.
    ///
    /// @param prefix the beginning of the names, without `locks/` or another recipe's prefix
    /// @throws ConcordException.Forbidden if the caller may read none
    public static List<Claim> list(Store store, String prefix) {
        return list(store, prefix, unreadable -> {});
    }

    /// Like [#list(Store, String)], and tells where claims may be missing.
    ///
    /// @param unreadable receives each key prefix, such as `locks/`, of which the caller may read
    ///   only a part or nothing
    /// @since 0.5.0
    public static List<Claim> list(Store store, String prefix, Consumer<String> unreadable) {
        var reader = new PlaceReader(store, Long.MAX_VALUE);
        PlaceReader.Listed listed = reader.list(prefix);
        listed.unreadable().forEach(unreadable);
        if (listed.refusal().isPresent()) {
            String names = prefix.isEmpty() ? "" : " whose name begins with '" + prefix + "'";
            throw new ConcordException.Forbidden(
                    "cannot read any lock or election" + names + ": " + listed.refusal().get());
        }
        return listed.places().stream()
                .filter(it -> it.layout() != Layout.MEMBER)
                .map(it ->
                        new Claim(
                                Kind.valueOf(it.layout().name()),
                                it.name(),
                                it.holder(),
                                it.ahead(),
                                reader.since(it),
                                it.entry()))
                .toList();
    }

    /// Returns the fencing token. It tells this claim from all others, except among keys that one
    /// write has created together, as an import does, or an instance that takes partitions.
    public long token() {
        return entry.createRevision();
    }

    /// Returns whether its key has neither a lease nor a TTL, as after an import or a plain put. It
    /// then blocks the waiters behind it until it is revoked.
    ///
    /// @since 0.5.0
    public boolean neverExpires() {
        return Layout.neverExpires(entry);
    }

    /// Breaks the lock, or makes the leader step down. A waiter joins again at the end. The holder
    /// learns of it afterwards, and ShedLock's never does.
    ///
    /// @return false if the claim had ended already
    public boolean revoke(Store store) {
        // Each ownership of a partition has the same value, and a renewal may write other keys.
        Condition isSame =
                kind == Kind.PARTITION
                        ? Condition.modRevision(entry.modRevision())
                        : Condition.value(entry.value());
        return store.delete(Delete.of(entry.key()).when(isSame)).existed();
    }
}
