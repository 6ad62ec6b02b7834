package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// An update by an older class keeps what a newer one has written.
class UnknownFieldsTest {

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    @AfterEach
    void close() {
        concord.close();
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Line(@JsonAlias("product") String item, @Nullable Instant at) {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    static class Order {
        @JsonAlias("status")
        public @Nullable String state;

        @JsonAlias("extra")
        public @Nullable Object note;

        public @Nullable Line first;
        public List<Line> lines = new ArrayList<>();

        @SuppressWarnings("NonApiType")
        public HashSet<Line> set = new HashSet<>();

        public Map<String, Line> named = Map.of();
    }

    private static Value json(String text) {
        return Value.json(text.replace('\'', '"'));
    }

    private void update(PrefixMap<Order> orders, String stored, Consumer<Order> change) {
        store.put("k", json(stored));
        orders.update(
                "k",
                old -> {
                    change.accept(old.orElseThrow());
                    return old.orElseThrow();
                });
    }

    private void assertUpdate(String stored, Consumer<Order> change, String expected) {
        update(store.map("", Order.class), stored, change);
        assertEquals(json(expected).json(), store.get("k").orElseThrow().value().json());
    }

    @Test
    void theyStayAtEveryLevelWithEveryCodec() {
        var lenient =
                JsonMapper.builder()
                        .findAndAddModules()
                        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .build();
        String stored =
                "{'state':'new','first':{'item':'a','x':null},'lines':[{'item':'b','x':[1]}],"
                        + "'named':{'n':{'item':'c','x':{}}},'x':12345678901234567890.10}";
        for (PrefixMap<Order> orders :
                List.of(
                        store.map("", Order.class),
                        store.objects(ObjectCodec.of(lenient)).map("", Order.class))) {
            update(orders, stored, it -> it.state = "paid");
            assertEquals(json(stored.replace("new", "paid")), store.get("k").orElseThrow().value());
        }
    }

    @Test
    void theyStayInAChangedObjectAndGoWithARemovedOne() {
        assertUpdate(
                "{'first':{'item':'a','x':1}}",
                it -> it.first = new Line("b", null),
                "{'first':{'item':'b','x':1}}");
        assertUpdate("{'first':{'item':'a','x':1},'y':2}", it -> it.first = null, "{'y':2}");
        assertUpdate(
                "{'named':{'a':{'item':'a','x':1},'b':{'item':'b','x':2}}}",
                it -> it.named.remove("a"),
                "{'named':{'b':{'item':'b','x':2}}}");
    }

    @Test
    void theyMoveWithTheirElement() {
        String two = "{'lines':[{'item':'a','x':1},{'item':'b','x':2}]}";
        assertUpdate(two, it -> it.lines.removeFirst(), "{'lines':[{'item':'b','x':2}]}");
        assertUpdate(
                two,
                it -> it.lines = List.of(new Line("c", null), it.lines.get(1), it.lines.get(0)),
                "{'lines':[{'item':'c'},{'item':'b','x':2},{'item':'a','x':1}]}");
        assertUpdate(
                "{'lines':[{'item':'a','at':'1970-01-01T00:00:00.000Z','x':1}]}",
                it -> {},
                "{'lines':[{'item':'a','at':'1970-01-01T00:00:00Z','x':1}]}");
    }

    @Test
    void theyFindTheirElementInASet() {
        List<String> items =
                Stream.of("d", "a", "c", "b")
                        .map(it -> "{'item':'%s','x':'%<s'}".formatted(it))
                        .toList();
        update(store.map("", Order.class), "{'set':" + items + "}", it -> it.state = "paid");

        var set = store.get("k").orElseThrow().value().json().get("set");
        assertEquals(4, set.size());
        set.forEach(it -> assertEquals(it.get("item"), it.get("x")));
    }

    @Test
    void anUpdateIsRefusedIfItCannotTellWhichElementTheyBelongTo() {
        assertRefused("{'lines':[{'item':'a','x':1}]}", it -> it.lines.set(0, new Line("b", null)));
        assertRefused(
                "{'lines':[{'item':'a','x':1},{'item':'a','x':2}]}", it -> it.lines.removeFirst());
        assertUpdate(
                "{'lines':[{'item':'a','x':1},{'item':'b'}]}",
                it -> it.lines.set(1, new Line("c", null)),
                "{'lines':[{'item':'a','x':1},{'item':'c'}]}");
    }

    private void assertRefused(String stored, Consumer<Order> change) {
        var refusal =
                assertThrows(
                        ConcordException.InvalidRequest.class,
                        () -> update(store.map("", Order.class), stored, change));
        assertTrue(
                String.valueOf(refusal.getMessage()).contains("'/lines/*/x'"), refusal::toString);
        assertEquals(json(stored), store.get("k").orElseThrow().value());
    }

    @Test
    void aFieldThatTheClassReadsButDoesNotWriteIsKnown() {
        assertUpdate(
                "{'status':'new','extra':1,'lines':[{'product':'a','at':null}],'x':1}",
                it -> {
                    it.state = "paid";
                    it.note = 2;
                    it.lines.set(0, new Line("b", null));
                },
                "{'state':'paid','note':2,'lines':[{'item':'b'}],'x':1}");
    }

    @Test
    @SuppressWarnings("NullAway") // simulates a caller without null checking
    void nullIsNoObject() {
        PrefixMap<String> names = store.map("", String.class);
        names.put("k", "ann");

        assertThrows(ConcordException.InvalidRequest.class, () -> names.update("k", _ -> null));
        assertThrows(ConcordException.InvalidRequest.class, () -> names.put("k", null));
        assertEquals("ann", names.get("k").orElseThrow());
    }
}
