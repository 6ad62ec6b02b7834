package concord.core;

import concord.core.facade.DeletionInParts;
import concord.core.recipe.Election;
import concord.core.recipe.LiveConfig;
import concord.core.recipe.Lock;
import concord.core.recipe.Partitions;
import concord.core.recipe.Registration;
import concord.core.spi.StoreMemory;
import concord.core.value.Conversion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.stream.Stream;

/// The key-value store, from [Concord#store()] or from a client. It also hands out [locks][#lock],
/// [leader elections][#election] and [live configuration][#liveConfig]. [concord.core.recipe] has
/// further primitives, such as a semaphore.
///
/// ```java
/// store.put("greeting", "hello");
/// Optional<String> greeting = store.get("greeting", String.class);
/// boolean isFirst = store.put(Put.of("owner", Value.of("ann")).when(Condition.ABSENT)).done();
/// Optional<Entry> latest = store.reading(Consistency.STRONG).get("owner");
/// ```
///
/// - A store and its views are thread-safe.
/// - Calls block, on virtual and platform threads alike, up to a [timeout][#timeout] of 5 seconds
///   by default. Use [#async()] for pipelining.
/// - A write that returns is durable: a majority of the voters has fsynced it. The exception is
///   [Concord#inMemory()], which has no disk.
/// - A read sees every write that has returned, unless you choose a weaker [Consistency]. A
///   [Condition] is always checked atomically with its write.
/// - Any call can throw a [ConcordException], such as `Unavailable` without a majority, or
///   `Timeout`. **A failed write may still take effect;** [ConcordException#outcome] says whether
///   it can. Arguments are validated before anything is replicated.
public interface Store {

    /// Sets a key.
    ///
    /// @throws ConcordException.ValueTooLarge beyond `limits.value-max-bytes`
    @CheckReturnValue
    Written put(Put request);

    /// Sets `key` to `value`.
    default Written put(Key key, Value value) {
        return put(Put.of(key, value));
    }

    /// Sets `key` to `value`.
    default Written put(String key, Value value) {
        return put(Put.of(key, value));
    }

    /// Sets `key` to an object, converted by [Value#of].
    ///
    /// @throws ConcordException.InvalidRequest if it would not be read back as it is
    default Written put(String key, Object object) {
        return put(Put.of(key, Value.of(object)));
    }

    /// Sets `key` to an object or a [Value], with a TTL or a lease.
    ///
    /// @throws ConcordException.InvalidRequest if it would not be read back as it is
    /// @since 0.2.0
    default Written put(String key, Object object, Lifetime lifetime) {
        return put(Put.of(key, Value.of(object)).lifetime(lifetime));
    }

    /// Reads the value of `key` as an object, or returns empty if the key is absent.
    ///
    /// @throws ConcordException.InvalidRequest if the value does not fit the type
    default <T> Optional<T> get(String key, Class<T> type) {
        return get(key).map(entry -> entry.value().as(type));
    }

    /// Like [#get(String, Class)], with the revision that last wrote the key.
    ///
    /// @since 0.2.0
    default <T> Optional<Versioned<T>> getVersioned(String key, Class<T> type) {
        return map("", type).getVersioned(key);
    }

    /// Atomically replaces the object under `key`, and keeps the key's TTL or lease. See
    /// [PrefixMap#update].
    ///
    /// ```java
    /// store.update("visits", Long.class, old -> old.orElse(0L) + 1);
    /// ```
    ///
    /// @return the new object
    /// @since 0.2.0
    default <T> T update(String key, Class<T> type, Function<Optional<T>, T> change) {
        return map("", type).update(key, change);
    }

    /// The entries below a prefix as a map of objects.
    default <T> PrefixMap<T> map(String prefix, Class<T> type) {
        return new PrefixMap<>(this, prefix, Conversion.of(type));
    }

    /// A view of this store that converts objects with the application's codec.
    default ObjectStore objects(ObjectCodec codec) {
        return new ObjectStore(this, codec);
    }

    /// The entry of `key`, or empty when it is absent.
    Optional<Entry> get(Key key);

    /// The entry of `key`, or empty when it is absent.
    default Optional<Entry> get(String key) {
        return get(Key.of(key));
    }

    /// Deletes a key. Deleting an absent key succeeds and changes nothing.
    @CheckReturnValue
    Deleted delete(Delete request);

    /// Removes `key`.
    default Deleted delete(Key key) {
        return delete(Delete.of(key));
    }

    /// Removes `key`.
    default Deleted delete(String key) {
        return delete(Delete.of(key));
    }

    /// Sets a key's time to live, counted from now.
    Touched touch(Touch request);

    /// Sets the time to live of `key`, counted from now.
    default Touched touch(String key, Duration ttl) {
        return touch(Touch.of(key, ttl));
    }

    /// Executes any write of one key: a [Put], a [Delete] or a [Touch].
    @CheckReturnValue
    @SuppressWarnings("unchecked") // a mutation names the type of its result
    default <R extends Mutation.Effect> R apply(Mutation<R> mutation) {
        return (R) bulk(List.of(mutation)).getFirst();
    }

    /// The entry of `key` at a past revision, or empty if it was absent then.
    ///
    /// @throws ConcordException.Compacted if the revision is compacted
    /// @throws ConcordException.InvalidRequest if the revision is in the future
    Optional<Entry> get(Key key, long revision);

    /// The versions of `key`, newest first, back to its creation or to the end of the history. An
    /// absent key has none. Each version costs one read.
    ///
    /// @param limit the maximum number of versions
    /// @since 0.2.0
    default List<Entry> history(String key, int limit) {
        List<Entry> versions = new ArrayList<>();
        Optional<Entry> next = get(key);
        try {
            while (next.isPresent() && versions.size() < limit) {
                Entry entry = next.get();
                versions.add(entry);
                boolean isLast =
                        entry.modRevision() == entry.createRevision() || versions.size() == limit;
                next = isLast ? Optional.empty() : get(entry.key(), entry.modRevision() - 1);
            }
        } catch (ConcordException.Compacted e) {
            // the older versions are gone
        }
        return List.copyOf(versions);
    }

    /// Reads several keys at one revision, in the given order. Absent keys are left out.
    ///
    /// @throws ConcordException.BatchTooLarge beyond `batch.max`, or 64 MiB of results
    Map<Key, Entry> getAll(Collection<Key> keys);

    /// Executes operations in order, at one revision. The last write of a key wins. A failed
    /// condition or an absent key affects only its own operation.
    ///
    /// @throws ConcordException.BatchTooLarge beyond `batch.max`, or 64 MiB of results
    /// @throws ConcordException.ValueTooLarge if one value exceeds `limits.value-max-bytes`
    /// @throws ConcordException.InvalidRequest if the values exceed it together
    @CheckReturnValue
    List<Result> bulk(List<? extends Operation> operations);

    /// Executes a transaction, whole or not at all. Each branch has the size limits of [#bulk].
    ///
    /// @throws ConcordException.ConditionFailed if one of its writes fails by its own condition
    /// @throws ConcordException.BatchTooLarge beyond `batch.max` compares or operations, or 64 MiB
    ///   of results
    @CheckReturnValue
    TxnResult txn(Txn txn);

    /// Deletes all keys of a range at one revision.
    ///
    /// @throws ConcordException.InvalidRequest if the range has more than bounds, or none; see
    ///   [DeleteRange#all]. Also if it has over 100 000 keys; see [#deleteInParts(Range)]
    default DeletedRange deleteRange(Range range) {
        return (DeletedRange) txn(Txn.of(DeleteRange.of(range))).results().getFirst();
    }

    /// A page of a range.
    Page list(Range range);

    /// Streams a range lazily, at one revision. The stream keeps that revision in memory until it
    /// is closed, so use try-with-resources.
    Stream<Entry> stream(Range range);

    /// Counts the keys of a range, ignoring its limit.
    long count(Range range);

    /// A page of query results.
    Page query(Query query);

    /// Streams query results lazily, at one revision. The stream keeps that revision in memory
    /// until it is closed, so use try-with-resources. A query that uses an index sorts the matching
    /// keys first.
    Stream<Entry> stream(Query query);

    /// Counts the results of a query, ignoring its offset and limit.
    long count(Query query);

    /// Deletes all results of a query, at one revision. The keys in the query must be text.
    ///
    /// @return the number of entries deleted
    /// @throws ConcordException.InvalidRequest if the query has an offset, a limit, a cursor, a
    ///   revision or a filter without effect; or if it has no filter, and is not [Query#all]. Also
    ///   if it has over 100 000 results, or must read too much; see [#deleteInParts(Query)]
    long deleteWhere(Query query);

    /// Like [#deleteWhere], for any number of entries, and at many revisions. Other writes go on
    /// meanwhile, and what they add may stay. Each part has the timeout. After a failure some
    /// entries may be gone, and a new call deletes the rest.
    ///
    /// @return the number of entries deleted
    /// @since 0.8.0
    default long deleteInParts(Query query) {
        return DeletionInParts.of(this, query);
    }

    /// Like [#deleteInParts(Query)], for the keys of a range that [#deleteRange] would accept.
    ///
    /// @return the number of entries deleted
    /// @since 0.8.0
    default long deleteInParts(Range range) {
        return DeletionInParts.of(this, range);
    }

    /// The plan of a query: the index that it uses, or the range that it scans.
    Plan explain(Query query);

    /// Returns a distributed lock, which is not reentrant. This call does not contact the store;
    /// [Lock#acquire] does.
    ///
    /// @param name the name, which all instances share; its keys are stored under `locks/NAME/`
    /// @param ttl how long the lock stays held after the holder's process dies. It must be
    ///   positive, which [Lock#acquire] checks.
    /// @since 0.7.0
    default Lock lock(String name, Duration ttl) {
        return new Lock(this, name, ttl);
    }

    /// Returns an election of one leader among the instances of an application. This call does not
    /// contact the store; [Election#nominate] joins the election.
    ///
    /// @param name the name, which all instances share; its keys are stored under `elections/NAME/`
    /// @param ttl how long a dead leader retains leadership
    /// @since 0.7.0
    default Election election(String name, Duration ttl) {
        return new Election(this, name, ttl);
    }

    /// Returns numbered partitions of some work, which are spread over the instances of an
    /// application. This call does not contact the store; [Partitions#join] does.
    ///
    /// @param name the name, without `/`; its keys are stored under `partitions/NAME/`
    /// @param count the number of partitions, from 1 to 4096, which all instances share
    /// @param ttl how long the partitions of a dead instance have no worker
    /// @since 0.8.0
    default Partitions partitions(String name, int count, Duration ttl) {
        return new Partitions(this, name, count, ttl);
    }

    /// Puts a key that exists until the caller closes the result or its process dies. It is put
    /// again after an outage or a deletion.
    ///
    /// @param ttl how long the key outlives its process
    /// @since 0.8.0
    default Registration register(String key, Object value, Duration ttl) {
        return new Registration(this, key, value, ttl);
    }

    /// Returns a local copy of one key that a watch keeps up to date. The caller must close it.
    ///
    /// @throws ConcordException if the store refuses the caller, or no member answers
    /// @since 0.8.0
    default <T> WatchedKey<T> watched(String key, Class<T> type) {
        Range only = Range.closed(Key.of(key), Key.of(key));
        return new WatchedKey<>(new WatchedMap<>(this, key, only, Conversion.of(type)::read));
    }

    /// Reads the keys under some prefixes as one object, and follows their changes until the caller
    /// closes the result.
    ///
    /// @param prefixes the prefixes; later ones override earlier ones
    /// @throws ConcordException if the first read fails, or the values do not fit the type
    /// @since 0.7.0
    default <T> LiveConfig<T> liveConfig(Class<T> type, String... prefixes) {
        return LiveConfig.follow(this, type, prefixes);
    }

    /// The secondary indexes.
    Indexes indexes();

    /// The leases.
    Leases leases();

    /// Opens a watch, which the caller must close.
    ///
    /// @throws ConcordException.Compacted if it starts at a compacted revision
    Watcher watch(Watch watch);

    /// A publisher that runs one watch per subscriber, on a virtual thread. Changes are read on
    /// demand, which provides back-pressure. A failure of the watch ends the subscription.
    Flow.Publisher<Changes> publisher(Watch watch);

    /// Compacts history: revisions before this one can no longer be read or watched.
    ///
    /// @return the oldest revision that remains
    /// @throws ConcordException.InvalidRequest if the revision is in the future
    long compact(long revision);

    /// The current log time, by which keys and leases expire.
    Instant now();

    /// How far the member's wall clock is ahead of [log time][#now], for example after its machine
    /// has slept. Add it to an expiry to get that expiry's date. A gap below two seconds counts as
    /// zero, and so does that of a server that does not report one.
    ///
    /// @since 0.6.0
    default Duration clockGap() {
        return Duration.ZERO;
    }

    /// How much memory the store takes, and the limit beyond which it refuses to grow. It is empty
    /// if the server does not report it.
    ///
    /// @since 0.7.0
    default Optional<StoreMemory> memory() {
        return Optional.empty();
    }

    /// A view whose reads use this consistency instead of `read.consistency`.
    Store reading(Consistency consistency);

    /// A view whose calls use this timeout instead of `limits.operation-timeout`.
    ///
    /// @throws ConcordException.InvalidRequest if it is not positive
    Store timeout(Duration timeout);

    /// The asynchronous view of this store.
    AsyncStore async();
}
