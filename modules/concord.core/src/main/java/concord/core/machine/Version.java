package concord.core.machine;

import concord.core.Entry;
import concord.core.Key;
import concord.core.Value;
import concord.core.value.StoredValue;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// One version of a key, visible from its revision until the next version. A version without a
/// value is a tombstone.
sealed class Version {

    /// The deadline of a key that never expires.
    static final long NEVER = Long.MAX_VALUE;

    /// The memory that a deadline or a lease adds to [StoreMachine#KEY_BYTES].
    private static final int MORTAL_BYTES = 80;

    private static final long DELETED = 0;
    private static final long EXPIRED = 1;

    final @Nullable StoredValue value;
    final long createRevision;
    final long modRevision;

    /// The write count or, for a tombstone, the cause of removal.
    final long version;

    /// The previous version; unlinked only when no reader can need it.
    @Nullable Version older;

    private Version(
            @Nullable StoredValue value,
            long createRevision,
            long modRevision,
            long version,
            @Nullable Version older) {
        this.value = value;
        this.createRevision = createRevision;
        this.modRevision = modRevision;
        this.version = version;
        this.older = older;
    }

    /// Creates a live version.
    static Version of(
            StoredValue value,
            long createRevision,
            long modRevision,
            long version,
            long expiresAt,
            long lease,
            @Nullable Version older) {
        return expiresAt == NEVER && lease == 0
                ? new Version(value, createRevision, modRevision, version, older)
                : new Mortal(
                        value,
                        createRevision,
                        modRevision,
                        version,
                        older,
                        modRevision,
                        expiresAt,
                        lease);
    }

    /// Creates a tombstone for a deleted or expired key.
    static Version absent(long revision, boolean expired, @Nullable Version older) {
        return new Version(null, 0, revision, expired ? EXPIRED : DELETED, older);
    }

    /// Returns a copy with a new deadline, visible from `revision`.
    Version touched(long revision, long deadline, @Nullable Version before) {
        return new Mortal(
                value, createRevision, modRevision, version, before, revision, deadline, 0);
    }

    /// Returns a copy with a new deadline and no older versions.
    Version until(long deadline) {
        return new Mortal(
                value, createRevision, modRevision, version, null, since(), deadline, lease());
    }

    /// Returns the first revision at which this version is visible.
    long since() {
        return modRevision;
    }

    /// When it expires, by log time.
    long expiresAt() {
        return NEVER;
    }

    /// The lease that it belongs to, 0 for none.
    long lease() {
        return 0;
    }

    /// Whether readers see it at a log time.
    boolean isAliveAt(long time) {
        return value != null && expiresAt() > time;
    }

    boolean isAbsent() {
        return value == null;
    }

    /// Returns whether this is the tombstone of an expired key.
    boolean hasExpired() {
        return value == null && version == EXPIRED;
    }

    boolean isTouch() {
        return since() != modRevision;
    }

    int valueLength() {
        return value == null ? 0 : value.length();
    }

    /// Estimates the memory used by this version and its key, excluding the key's bytes.
    long heldBytes() {
        return StoreMachine.KEY_BYTES
                + (value == null ? 0 : HeapRegions.taken(value.storedLength()));
    }

    @Nullable Entry entry(Key key) {
        return value == null ? null : entry(key, value);
    }

    /// The entry with another value in place of its own.
    Entry entry(Key key, Value shown) {
        return new Entry(key, shown, createRevision, modRevision, version);
    }

    /// A version with a TTL or a lease, or one created by a touch.
    static final class Mortal extends Version {

        private final long since;
        private final long expiresAt;
        private final long lease;

        private Mortal(
                @Nullable StoredValue value,
                long createRevision,
                long modRevision,
                long version,
                @Nullable Version older,
                long since,
                long expiresAt,
                long lease) {
            super(value, createRevision, modRevision, version, older);
            this.since = since;
            this.expiresAt = expiresAt;
            this.lease = lease;
        }

        @Override
        long since() {
            return since;
        }

        @Override
        long heldBytes() {
            return super.heldBytes() + MORTAL_BYTES;
        }

        @Override
        long expiresAt() {
            return expiresAt;
        }

        @Override
        long lease() {
            return lease;
        }

        @Override
        Entry entry(Key key, Value shown) {
            return new Entry(
                    key,
                    shown,
                    createRevision,
                    modRevision,
                    version,
                    expiresAt == NEVER
                            ? Optional.empty()
                            : Optional.of(Instant.ofEpochMilli(expiresAt)),
                    lease == 0 ? OptionalLong.empty() : OptionalLong.of(lease));
        }
    }
}
