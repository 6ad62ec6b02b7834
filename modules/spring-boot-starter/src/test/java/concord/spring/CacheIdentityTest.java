package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import concord.core.Concord;
import concord.core.Store;
import concord.core.Value;
import java.io.Serializable;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.SerializationUtils;

/// Whose value an entry is: that of one key, in one application.
class CacheIdentityTest {

    @RegisterExtension final Applications applications = new Applications();
    private final Concord server = applications.server();
    private final Cache cache =
            new StoreCacheManager(server.store(), Duration.ofMinutes(1)).getCache("users");

    enum Rate {
        POST,
        PARCEL;

        @Override
        public String toString() {
            return "Standard";
        }
    }

    /// As is common with JPA, it is equal by its id, and has a constant hash code.
    static class Entity {
        private final int id;
        final List<Object> related = new ArrayList<>();

        Entity(int id) {
            this.id = id;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Entity it && it.id == id;
        }

        @Override
        public int hashCode() {
            return 31;
        }

        @Override
        public String toString() {
            return "Ann";
        }
    }

    /// Java's serialization leaves its id out.
    static final class Customer extends Entity implements Serializable {
        private static final long serialVersionUID = 1;

        Customer(int id) {
            super(id);
        }
    }

    record Pair(Object first, Object second) {}

    private static Entity relatedTo(Object part) {
        var entity = new Entity(0);
        entity.related.addAll(List.of(entity, part, Optional.of(part), new Object()));
        return entity;
    }

    private static Arguments keys(String name, IntFunction<Object> key) {
        return arguments(name, key);
    }

    /// Each function makes different keys with one text for 0 and 1.
    static Stream<Arguments> twins() {
        return Stream.of(
                keys("enum", i -> Rate.values()[i]),
                keys("entity", Entity::new),
                keys("inherited id", Customer::new),
                keys("buffer", i -> ByteBuffer.wrap(new byte[] {(byte) i})),
                keys("entry", i -> Map.entry(i == 0 ? 7 : "7", "x")),
                keys("collection", i -> i == 0 ? List.of(7) : Set.of(7)),
                keys("array", i -> i == 0 ? new int[] {7} : new long[] {7}),
                keys("path", i -> i == 0 ? Path.of("UTF-8") : StandardCharsets.UTF_8),
                keys("holder", i -> new AtomicReference<>(new Entity(i))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("twins")
    void aKeyGetsItsOwnValueOnlyWhereverItIsNested(String name, IntFunction<Object> key) {
        for (IntFunction<Object> nested :
                List.<IntFunction<Object>>of(
                        key,
                        i -> new SimpleKey("a", key.apply(i)),
                        i -> new Pair(Optional.of(key.apply(i)), Map.of("a", key.apply(i))),
                        i -> relatedTo(key.apply(i)))) {
            cache.clear();
            cache.put(nested.apply(0), name);
            assertEquals(name, cache.get(nested.apply(0), String.class));
            assertNull(cache.get(nested.apply(1)));
        }
    }

    @Test
    void equalKeysOfOtherClassesAreHitsAndEvictEachOther() {
        cache.put(List.of(1, Map.of("a", 1, "b", 2)), "value");
        Object equal = new ArrayList<>(List.of(1, new HashMap<>(Map.of("a", 1, "b", 2))));
        assertEquals("value", cache.get(equal, String.class));

        cache.put(new LinkedHashSet<>(List.of(1, 2)), "value");
        cache.evict(new LinkedHashSet<>(List.of(2, 1)));
        assertNull(cache.get(new LinkedHashSet<>(List.of(1, 2))));
    }

    @Test
    void aKeyWhoseStateCannotBeReadIsNeverAHit() {
        // Requests that differ in these headers have one text and one hash code.
        IntFunction<Object> request =
                i ->
                        HttpRequest.newBuilder(URI.create("http://localhost/"))
                                .header("User", i == 0 ? "Aa" : "BB")
                                .build();
        cache.put(request.apply(0), "value");
        assertEquals("other", cache.get(request.apply(1), () -> "other"));

        Entity chain =
                Stream.iterate(new Entity(0), CacheIdentityTest::relatedTo)
                        .skip(10_000)
                        .findFirst()
                        .orElseThrow();
        assertEquals("first", cache.get(chain, () -> "first"));
        assertEquals("second", cache.get(chain, () -> "second"));
    }

    @EnableAutoConfiguration
    static class Billing {}

    @Test
    @Tag("long")
    void onlyTheOwnerGetsAValueAndAnyApplicationEvictsIt() {
        String common = "concord.cache.ttl=1m " + Applications.client(server) + " ";
        Cache shop = users(common + "spring.profiles.active=prod,eu");
        shop.put(7, "Ann");
        assertEquals("Ann", users(common + "spring.profiles.active=eu,prod").get(7, String.class));
        assertEquals(
                "Ann",
                users(common + "spring.application.name=billing concord.cache.owner=shop,eu,prod")
                        .get(7, String.class));
        assertNull(users(common + "spring.profiles.active=staging,eu").get(7));
        Cache billing =
                users(common + "spring.application.name=billing spring.profiles.active=prod,eu");
        assertNull(billing.get(7));
        billing.evict(7);
        assertNull(shop.get(7));

        String unnamed = common + "spring.application.name=";
        users(unnamed).put(7, "Bob");
        assertEquals("Bob", users(unnamed).get(7, String.class));
        assertNull(users(unnamed, Billing.class).get(7));
    }

    private Cache users(String properties, Class<?>... beans) {
        return requireNonNull(
                applications
                        .start(properties, beans)
                        .getBean(CacheManager.class)
                        .getCache("users"));
    }

    @Test
    void anEntryWithoutAnOwnerIsAMiss() {
        Store store = server.store();
        store.put("cache/users/7", Value.raw(requireNonNull(SerializationUtils.serialize("Ann"))));
        assertNull(cache.get(7));
        assertEquals("Bob", cache.get(7, () -> "Bob"));
        assertEquals("Bob", cache.get(7, String.class));
    }
}
