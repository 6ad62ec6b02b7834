package concord.core.hold;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import concord.core.Entry;
import concord.core.Key;
import concord.core.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The keys of each kind of hold. It is the only code that builds or parses them, and finds the
/// holders and the waiters, as a pure function of those keys.
///
/// | Key | Written by |
/// |---|---|
/// | `ROOT/NAME/LEASE`, with `r` or `w` behind it for a read-write lock | a recipe |
/// | `ROOT/NAME/ID_TTL` | a caller of a server (ADR 51) |
/// | `NAME/LEASE`, without leading zeros and under any prefix | etcd's locks and elections |
/// | `partitions/NAME/NUMBER` and `partitions/NAME/member-LEASE` | the members of a [Group] |
/// | `shedlock/NAME` | ShedLock |
///
/// Every key directly under `ROOT/NAME/` takes a place in that queue, whatever its writer. The
/// order is that of the create revisions.
public enum Layout {
    /// The candidates of an election.
    ELECTION("elections/", ""),
    /// The holder and the waiters of a mutex.
    LOCK("locks/", ""),
    /// The readers of a read-write lock, which wait only for writers.
    READ_LOCK("rwlocks/", "r"),
    /// The writers in the same queue.
    WRITE_LOCK(READ_LOCK.root, "w"),
    /// The callers of a semaphore. Only they know how many of them hold.
    SEMAPHORE("semaphores/", ""),
    /// The running jobs of ShedLock, which have no waiters.
    SHEDLOCK("shedlock/", ""),
    /// The owned partitions, which have no waiters.
    PARTITION("partitions/", ""),
    /// The members of a group that want a share of its partitions. They hold nothing.
    MEMBER(PARTITION.root, "member-"),
    /// The contenders in etcd's API, which also wait for the keys of longer names.
    ETCD("", "");

    /// The prefixes of all keys of Concord's own holds.
    public static final List<String> ROOTS =
            Stream.of(values()).filter(it -> it != ETCD).map(Layout::root).distinct().toList();

    private static final Pattern LEASE = Pattern.compile("/([0-9a-f]{16})[rw]?$");
    private static final Pattern TTL =
            Pattern.compile(".+/[0-9a-f-]{36}_(\\d{1,13})", Pattern.DOTALL);
    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,8}");

    private final String root;
    private final String mark;

    Layout(String root, String mark) {
        this.root = root;
        this.mark = mark;
    }

    /// Returns the prefix of all keys of this kind, such as `locks/`.
    public String root() {
        return root;
    }

    /// Returns the prefix of the keys of one name, such as `locks/report/`.
    public String queue(String name) {
        return root + name + "/";
    }

    /// Returns the key that a recipe puts with a lease.
    public Key key(String name, long lease) {
        String id = HexFormat.of().toHexDigits(lease);
        return Key.of(queue(name) + (this == MEMBER ? mark + id : id + mark));
    }

    /// Returns the key of a caller of a server.
    static Key keyOfCaller(String queue, UUID id, Duration ttl) {
        return Key.of(queue + id + "_" + ttl.toMillis());
    }

    /// Returns the end of the key that etcd's API puts with a lease, behind the name.
    public static String endOfEtcdKey(long lease) {
        return "/" + Long.toString(lease, 16);
    }

    /// Returns the TTL in the key of a caller of a server.
    static Optional<Duration> ttlIn(String key) {
        Matcher parts = TTL.matcher(key);
        return parts.matches()
                ? Optional.of(Duration.ofMillis(Long.parseLong(parts.group(1))))
                : Optional.empty();
    }

    /// Returns the lease in the key of a recipe.
    static OptionalLong leaseIn(Key key) {
        Matcher name = LEASE.matcher(key.toString());
        return name.find()
                ? OptionalLong.of(HexFormat.fromHexDigitsToLong(name.group(1)))
                : OptionalLong.empty();
    }

    /// Returns the number in the key of a partition.
    static OptionalInt partitionIn(Key key) {
        String last = key.toString().substring(queueOf(key).length());
        return NUMBER.matcher(last).matches()
                ? OptionalInt.of(Integer.parseInt(last))
                : OptionalInt.empty();
    }

    /// Returns a key up to its last slash, or the empty string if it has none or is no text.
    public static String queueOf(Key key) {
        String text = key.text().orElse("");
        return text.substring(0, text.lastIndexOf('/') + 1);
    }

    /// Whether an entry under a prefix belongs to that name, and not to a longer one: `orders/1`
    /// keeps its keys under the prefix of `orders`.
    public static boolean belongsTo(String queue, Entry entry) {
        return entry.key().text().filter(key -> key.indexOf('/', queue.length()) < 0).isPresent();
    }

    /// Whether a key has neither a lease nor a TTL.
    public static boolean neverExpires(Entry entry) {
        return entry.lease().isEmpty() && entry.expiresAt().isEmpty();
    }

    /// Whether its keys form queues.
    boolean hasWaiters() {
        return this != SHEDLOCK && this != PARTITION && this != MEMBER;
    }

    /// Whether a key of this kind waits for an earlier key of its queue.
    boolean waitsFor(Key earlier) {
        return this == READ_LOCK ? earlier.toString().endsWith(WRITE_LOCK.mark) : hasWaiters();
    }

    /// Returns the kind of a key of Concord's own holds, or empty for any other key.
    public static Optional<Layout> of(Entry entry) {
        String key = entry.key().text().orElse("");
        String queue = queueOf(entry.key());
        return Stream.of(values())
                .filter(it -> it != ETCD && key.startsWith(it.root))
                .filter(it -> it == SHEDLOCK || queue.length() > it.root.length())
                .filter(it ->
                        switch (it) {
                            case READ_LOCK -> !key.endsWith(WRITE_LOCK.mark);
                            case PARTITION -> partitionIn(entry.key()).isPresent();
                            case MEMBER ->
                                    key.startsWith(it.mark, queue.length())
                                            && entry.lease().isPresent();
                            default -> true;
                        })
                .findFirst();
    }

    /// Whether an entry looks as those of etcd's locks and elections do, wherever it is.
    public static boolean isOfEtcd(Entry entry) {
        return !entry.value().isJson()
                && entry.lease().isPresent()
                && entry.key().text().orElse("").endsWith(endOfEtcdKey(entry.lease().getAsLong()));
    }

    /// Returns the name of the hold to which a key of this kind belongs. That of a partition is
    /// like `relay/7`.
    public String nameOf(Key key) {
        String text = key.toString();
        return this == SHEDLOCK || this == PARTITION
                ? text.substring(root.length())
                : text.substring(root.length(), text.lastIndexOf('/'));
    }

    /// Returns the name that the writer of a value has given itself, or the empty string.
    public String holderIn(Value value) {
        // Concord writes JSON, and an etcd client in the same queue writes raw text.
        if (!value.isJson()) {
            return value.rawText().orElse("");
        }
        return switch (this) {
            case PARTITION, MEMBER -> value.json().path("holder").asText("");
            case SHEDLOCK -> {
                // It has the time, an id and the holder. Release 0.3.0 wrote no holder.
                String[] words = value.json().asText("").split(" ", 3);
                yield words.length == 3 ? words[2] : "";
            }
            default -> value.json().asText("");
        };
    }

    /// Returns the earliest of the keys of one queue, which holds.
    public static Optional<Entry> first(Collection<Entry> queue) {
        return queue.stream().min(comparingLong(Entry::createRevision));
    }

    /// Returns the keys for which a key of this kind waits.
    ///
    /// @param others those under the prefix of its queue
    public Stream<Entry> ahead(Entry own, Collection<Entry> others) {
        var place = new Place(this, own.key(), own.createRevision(), 1);
        String queue = queueOf(own.key());
        return others.stream()
                .filter(it -> this == ETCD || belongsTo(queue, it))
                .filter(it -> place.waitsFor(it.key(), it.createRevision()));
    }

    /// A key of a hold, among the others.
    ///
    /// @param ahead the number of keys for which it waits
    public record Ranked(Layout layout, Entry entry, int ahead) {

        /// See [Layout#nameOf].
        public String name() {
            return layout.nameOf(entry.key());
        }

        /// See [Layout#holderIn].
        public String holder() {
            return layout.holderIn(entry.value());
        }

        /// Whether the key is named after its lease, so that the lease stands for its writer.
        public boolean ownsLease() {
            return entry.lease().isPresent()
                    && (layout == ETCD
                            || (layout.hasWaiters() && leaseIn(entry.key()).isPresent()));
        }

        /// Returns the number of partitions in its group, if it belongs to one.
        public OptionalInt count() {
            boolean isOfGroup = layout.root.equals(PARTITION.root) && entry.value().isJson();
            int count = isOfGroup ? entry.value().json().path("count").asInt() : 0;
            return count > 0 && count <= Group.MOST ? OptionalInt.of(count) : OptionalInt.empty();
        }
    }

    /// Ranks the keys of Concord's own holds among some entries. The result is in the order of the
    /// queues, and each queue is in the order of arrival.
    public static List<Ranked> rank(Collection<Entry> entries) {
        List<Ranked> ranked = new ArrayList<>();
        entries.stream()
                .sorted(comparingLong(Entry::createRevision))
                .collect(groupingBy(it -> queueOf(it.key()), TreeMap::new, toList()))
                .values()
                .forEach(queue -> rankQueue(queue, ranked));
        return ranked;
    }

    /// Adds the keys of etcd's API to ranked ones, among which some of them may be already.
    static List<Ranked> withEtcd(List<Ranked> own, List<Entry> ofEtcd) {
        NavigableMap<String, Entry> all = new TreeMap<>();
        own.forEach(it -> all.put(it.entry.key().toString(), it.entry));
        ofEtcd.forEach(it -> all.put(it.key().toString(), it));
        List<Ranked> ranked = new ArrayList<>(own);
        ranked.removeIf(it -> isOfEtcd(it.entry));
        for (Entry entry : ofEtcd) {
            String queue = queueOf(entry.key());
            var others = all.subMap(queue, queue + Character.MAX_VALUE).values();
            ranked.add(new Ranked(ETCD, entry, (int) ETCD.ahead(entry, others).count()));
        }
        ranked.sort(
                Comparator.comparing((Ranked it) -> queueOf(it.entry.key()))
                        .thenComparingLong(it -> it.entry.createRevision()));
        return ranked;
    }

    /// Counts in one pass, since a queue may have thousands of keys. Those that one write has
    /// created do not wait for each other.
    private static void rankQueue(List<Entry> queue, List<Ranked> ranked) {
        List<Optional<Layout>> kinds = queue.stream().map(Layout::of).toList();
        Map<Layout, Integer> ahead = new EnumMap<>(Layout.class);
        kinds.forEach(kind -> kind.ifPresent(it -> ahead.put(it, 0)));
        int earlier = 0;
        for (int i = 0; i < queue.size(); i++) {
            Entry entry = queue.get(i);
            while (queue.get(earlier).createRevision() < entry.createRevision()) {
                Key key = queue.get(earlier++).key();
                ahead.replaceAll((kind, count) -> kind.waitsFor(key) ? count + 1 : count);
            }
            kinds.get(i)
                    .ifPresent(it -> ranked.add(new Ranked(it, entry, ahead.getOrDefault(it, 0))));
        }
    }
}
