import org.jspecify.annotations.NullMarked;

/// A ShedLock provider on a store, embedded or remote.
@NullMarked
module concord.shedlock {
    requires transitive concord.core;
    requires transitive net.javacrumbs.shedlock.core; // the interface that it implements

    exports concord.shedlock;
}
