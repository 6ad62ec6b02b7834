package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// An object comes back as it was put, or the put is refused and names the field.
@Isolated("it changes the default time zone")
@SuppressWarnings({
    "UnusedVariable",
    "UnusedMethod",
    "JavaUtilDate",
    "EffectivelyPrivate"
}) // Jackson uses them
class FaithfulObjectsTest {

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    @AfterEach
    void close() {
        concord.close();
    }

    static class Account {
        public String name = "ann";
        private boolean isLocked;
        private boolean mfa;

        public boolean isLocked() {
            return isLocked;
        }

        public boolean hasMfa() {
            return mfa;
        }

        static Account of(boolean isLocked, boolean mfa) {
            Account account = new Account();
            account.isLocked = isLocked;
            account.mfa = mfa;
            return account;
        }
    }

    static class Admin extends Account {
        public int level = 3;
    }

    record Price(int cents) {
        public int getCents() {
            return cents / 100;
        }

        public String getLabel() {
            return cents + " ct";
        }
    }

    record Cart(List<String> items) {
        public List<String> getAll() {
            return items;
        }
    }

    static class Basket {
        public List<String> items = new ArrayList<>(List.of("tea"));

        public List<String> getAll() {
            return items;
        }
    }

    record Hashed(String password) {
        Hashed {
            password = "#" + password;
        }
    }

    static class Immutable {
        private final int size;

        Immutable(int size) {
            this.size = size;
        }

        public int getSize() {
            return size;
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    static class Defaulted {
        public @Nullable String plan = "free";

        static Defaulted withoutPlan() {
            Defaulted made = new Defaulted();
            made.plan = null;
            return made;
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Cat.class), @JsonSubTypes.Type(Dog.class)})
    interface Animal {}

    record Cat(int lives) implements Animal {}

    record Dog(String name) implements Animal {}

    record Box<T>(T content) {}

    record Team(Account lead, Set<Account> members) {}

    record Event(Object payload) {}

    record Ranking(SortedSet<String> names) {}

    record Moment(Date at) {}

    record Blob(Value value) {}

    @SuppressWarnings("serial")
    static class Tags extends ArrayList<String> {
        public String owner = "";

        static Tags of(String owner) {
            Tags tags = new Tags();
            tags.owner = owner;
            return tags;
        }
    }

    static Stream<Arguments> lossy() {
        SortedSet<String> reversed = new TreeSet<>(Comparator.reverseOrder());
        reversed.addAll(List.of("a", "b"));
        Account secured = Account.of(false, true);
        return Stream.of(
                Arguments.of(secured, "'mfa' would be read back with another value"),
                Arguments.of(List.of(secured), "'[0].mfa'"),
                Arguments.of(Map.of("ann", secured), "'[ann].mfa'"),
                Arguments.of(new Box<>(secured), "'content.mfa'"),
                Arguments.of(new Team(new Account(), Set.of(secured)), "'members[0].mfa'"),
                Arguments.of(
                        new Team(new Admin(), Set.of()), "'lead' is a " + Admin.class.getName()),
                Arguments.of(new Team(new Account(), Set.of(new Admin())), "'members[0]' is a"),
                Arguments.of(new Basket(), "'items' has 1 elements, and would be read back with 2"),
                Arguments.of(new Hashed("secret"), "'password'"),
                Arguments.of(new Immutable(3), "it could not be read back"),
                Arguments.of(Defaulted.withoutPlan(), "'plan'"),
                Arguments.of(new Event(new Price(1)), "'payload' is a"),
                Arguments.of(new Ranking(reversed), "'names[0]'"),
                Arguments.of(new Moment(Timestamp.valueOf("2030-03-15 10:00:00.000001")), "'at'"),
                Arguments.of(new Blob(Value.raw(new byte[] {1})), "'value'"),
                Arguments.of(Tags.of("ann"), "'owner'"),
                Arguments.of(List.of(new Cat(9)), "'[0]' is a"),
                Arguments.of(Map.of(new Price(1), 1), "'[Price[cents=1]]' is a"),
                Arguments.of(
                        new GregorianCalendar(TimeZone.getTimeZone("Asia/Tokyo")), "it would"));
    }

    @ParameterizedTest
    @MethodSource("lossy")
    void anObjectThatWouldChangeIsRefused(Object object, String naming) {
        assertRefused(naming, () -> store.put("k", object));
        assertEquals(Optional.empty(), store.get("k"));
    }

    private static void assertRefused(String naming, Runnable put) {
        var refusal = assertThrows(ConcordException.InvalidRequest.class, put::run);
        assertTrue(String.valueOf(refusal.getMessage()).contains(naming), refusal::getMessage);
    }

    @JsonIgnoreProperties("last_seen")
    static class Ordinary {
        private final Object lock = new Object();
        private final ReentrantLock other = new ReentrantLock();
        private final List<String> notes = new ArrayList<>(); // as JAXB has it
        private @Nullable String mName = "ann";
        private @Nullable String title;
        private @Nullable String cached;
        private transient long touched = System.nanoTime();
        private long lastSeen = System.nanoTime();
        private long hidden = System.nanoTime();
        @JsonIgnore public long ignored = System.nanoTime();

        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        public long password = System.nanoTime();

        @JsonFormat(pattern = "yyyy-MM-dd HH:mm")
        public LocalDateTime rounded = LocalDateTime.parse("2030-03-15T10:00:59");

        @JsonManagedReference public Child child = new Child(this);
        public AtomicLong visits = new AtomicLong(3);

        public @Nullable String getName() {
            return mName;
        }

        public void setName(String name) {
            mName = name;
        }

        public String getTitle() {
            return title == null ? "none" : title;
        }

        public String getGreeting() {
            cached = "hello " + mName;
            return cached;
        }

        public List<String> getNotes() {
            return notes;
        }

        @JsonIgnore
        public long getHidden() {
            return hidden;
        }
    }

    static class Child {
        @JsonBackReference public @Nullable Ordinary parent;
        public int age = 1;

        Child() {}

        Child(Ordinary parent) {
            this.parent = parent;
        }
    }

    abstract static class Generated {
        @JsonProperty
        abstract int size();

        @JsonCreator
        static Generated of(@JsonProperty("size") int size) {
            return new Hidden(size, 0);
        }
    }

    private static final class Hidden extends Generated {
        private final int size;

        Hidden(int size, int unused) {
            this.size = size;
        }

        @Override
        int size() {
            return size;
        }
    }

    record Id(@JsonValue String text) {}

    @JsonDeserialize(as = Square.class)
    interface Figure {}

    record Square(int side) implements Figure {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @SuppressWarnings("NullableOptional") // applications have them
    record Sparse(List<String> tags, @Nullable Optional<String> note, @Nullable JsonNode tree) {}

    record Untyped(Map<String, Object> details, Object count, Number number) {}

    @SuppressWarnings("ArrayRecordComponent")
    record Arrays(byte[] bytes, double[] numbers, Cat[] cats, EnumSet<DayOfWeek> days) {}

    static Stream<Object> faithful() {
        return Stream.of(
                new Ordinary(),
                new Ordinary().child,
                Generated.of(3),
                new Id("7"),
                Map.of(new Id("7"), 1, 2, DayOfWeek.MONDAY),
                new Sparse(List.of(), null, null),
                new Untyped(
                        Map.of(
                                "n",
                                5L,
                                "f",
                                0.5f,
                                "at",
                                Instant.EPOCH,
                                "set",
                                Set.of(1),
                                "none",
                                Optional.empty(),
                                "cart",
                                new Cart(List.of())),
                        5L,
                        0.5),
                new Arrays(
                        new byte[] {1},
                        new double[] {Double.NaN, -0.0},
                        new Cat[] {new Cat(9)},
                        EnumSet.of(DayOfWeek.MONDAY)),
                new Team(
                        new Account(),
                        new HashSet<>(List.of(new Account(), Account.of(true, false)))),
                new Box<>(new Box<>(new int[] {1})),
                new Blob(Value.json("{\"a\":1e3}")),
                new Moment(new Timestamp(1_234)),
                new Animal[] {new Cat(9), new Dog("rex")},
                new Object[] {
                    1, new Price(1), 'c', Double.NaN, new byte[] {1}, Value.of(1), Key.of("k")
                },
                List.of(new Price(1), new Cart(List.of("tea"))),
                List.of(List.of(new Price(1))),
                Optional.of(new Price(1)),
                Map.entry("a", new Price(1)),
                OptionalInt.of(1),
                UUID.randomUUID(),
                URI.create("a:b"),
                Path.of("a").toAbsolutePath(),
                Locale.GERMANY,
                Currency.getInstance("EUR"),
                new BigDecimal("1.10"),
                'c',
                DayOfWeek.MONDAY,
                new Date(Long.MAX_VALUE),
                Time.valueOf("10:00:00"),
                Instant.MAX,
                Instant.MIN,
                LocalDate.MAX,
                LocalDateTime.MAX,
                LocalTime.MAX,
                OffsetDateTime.MAX,
                OffsetDateTime.MIN,
                OffsetDateTime.parse("2030-03-15T10:00+05:45"),
                OffsetTime.MAX,
                ZonedDateTime.parse("2030-10-27T02:30+01:00[Europe/Berlin]"),
                ZonedDateTime.now(ZoneId.of("UTC")),
                ZonedDateTime.now(ZoneOffset.UTC),
                ZoneId.of("Europe/Berlin"),
                ZoneOffset.ofHours(2),
                Duration.ofNanos(-1),
                Period.ofDays(3),
                Year.of(2030),
                YearMonth.of(2030, 3),
                MonthDay.of(3, 15));
    }

    @ParameterizedTest
    @MethodSource("faithfulAlone")
    void anObjectThatComesBackIsStored(Object object) {
        assertTrue(store.put("k", object).done());
    }

    static Stream<Arguments> faithfulAlone() {
        return faithful().map(it -> Arguments.of(new Object[] {it}));
    }

    @Test
    void aFieldThatBeginsWithIsComesBack() {
        store.put("k", Account.of(true, false));

        assertEquals(Value.json("{\"name\":\"ann\",\"locked\":true}"), value("k"));
        assertTrue(store.get("k", Account.class).orElseThrow().isLocked());
        assertTrue(Value.json("{\"isLocked\":true}").as(Account.class).isLocked());
    }

    @Test
    void theGettersOfARecordDoNotChangeItsComponents() {
        store.put("price", new Price(200));
        store.put("cart", new Cart(List.of("tea")));

        assertEquals(Value.json("{\"cents\":200,\"label\":\"200 ct\"}"), value("price"));
        assertEquals(Value.json("{\"items\":[\"tea\"],\"all\":[\"tea\"]}"), value("cart"));
        assertEquals(
                new Cart(List.of("tea")), store.update("cart", Cart.class, Optional::orElseThrow));
    }

    record Row(java.sql.Date day, Timestamp at) {}

    @Test
    void theTimesOfSqlComeBackInAnyZone() {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            Instant at = Instant.parse("2030-03-15T10:00:00.123456Z");
            Row row = new Row(java.sql.Date.valueOf("2030-03-15"), Timestamp.from(at));
            store.put("k", row);

            assertEquals(Value.json("{\"day\":\"2030-03-15\",\"at\":\"" + at + "\"}"), value("k"));
            assertEquals(Optional.of(row), store.get("k", Row.class));
            Value whole = Value.of("1970-01-01T00:00:01.234+00:00");
            assertEquals(whole, Value.of(new Timestamp(1_234)));
            assertEquals(new Timestamp(1_234), whole.as(Timestamp.class));
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void aSetKeepsItsOrder() {
        record Names(Set<String> all) {}
        Names names = Value.json("{\"all\":[\"c\",\"a\",\"b\"]}").as(Names.class);

        assertEquals(List.of("c", "a", "b"), List.copyOf(names.all()));
    }

    @Test
    void aMapRefusesASubclassThatItWouldReadAsTheBase() {
        var lenient = new JsonMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        ObjectStore objects = store.objects(ObjectCodec.of(lenient));
        for (PrefixMap<Account> map :
                List.of(store.map("a/", Account.class), objects.map("b/", Account.class))) {
            assertRefused("it is a " + Admin.class.getName(), () -> map.put("k", new Admin()));
        }
    }

    @Test
    void aGenericMapWritesTheTypeIdsOfItsElements() {
        ObjectStore objects = store.objects(ObjectCodec.of(new JsonMapper()));
        PrefixMap<List<Animal>> pets = objects.map("pets/", new TypeReference<>() {});
        PrefixMap<Box<Animal>> boxes = objects.map("boxes/", new TypeReference<>() {});
        PrefixMap<List<Figure>> figures = objects.map("figures/", new TypeReference<>() {});

        pets.put("k", List.of(new Cat(9), new Dog("rex")));
        boxes.put("k", new Box<>(new Cat(9)));
        figures.put("k", List.of(new Square(2)));

        assertEquals(Optional.of(List.of(new Cat(9), new Dog("rex"))), pets.get("k"));
        assertEquals(Optional.of(new Box<Animal>(new Cat(9))), boxes.get("k"));
        assertEquals(Optional.of(List.of(new Square(2))), figures.get("k"));
    }

    @JsonIgnoreProperties({"locked", "mfa"})
    interface NameOnly {}

    @Test
    void anOwnMapperIsCheckedTooButDecidesOnTimesAndMixIns() {
        Account locked = Account.of(true, true);
        JsonMapper.Builder mapper = JsonMapper.builder().findAndAddModules();
        ObjectStore plain = store.objects(ObjectCodec.of(mapper.build()));
        assertRefused("locked", () -> plain.put("k", locked));
        plain.put("k", OffsetDateTime.parse("2030-03-15T10:00+05:45"));

        store.objects(
                        ObjectCodec.of(
                                JsonMapper.builder()
                                        .addMixIn(Account.class, NameOnly.class)
                                        .build()))
                .put("k", locked);
        assertEquals(Value.json("{\"name\":\"ann\"}"), value("k"));
    }

    private Value value(String key) {
        return store.get(key).orElseThrow().value();
    }
}
