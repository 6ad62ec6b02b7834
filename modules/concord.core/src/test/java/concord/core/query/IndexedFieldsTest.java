package concord.core.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Value;
import concord.core.property.Seeds;
import concord.core.value.Json;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// One pass finds the same values as following each pointer alone.
class IndexedFieldsTest {

    private static final List<String> NAMES = List.of("a", "b", "é", "0", "1", "", "~/");

    private static List<List<String>> inOnePass(byte[] json, List<Pointer> pointers) {
        return new IndexedFields(pointers)
                .of(json, 0).stream().map(IndexedFieldsTest::readable).toList();
    }

    private static List<List<String>> oneByOne(byte[] json, List<Pointer> pointers) {
        return pointers.stream()
                .map(it -> readable(IndexedValues.of(json, it, 0, IndexedValues.MAX_BYTES)))
                .toList();
    }

    private static List<String> readable(List<byte[]> values) {
        return values.stream().map(HexFormat.of()::formatHex).toList();
    }

    @Test
    void anIndexedValueAndItsNestedFieldsAreBothFound() {
        byte[] json = Json.minify("{\"a\":{\"b\":[1,{\"c\":\"é\"},null,1]},\"z\":{\"a\":7}}");
        List<Pointer> pointers =
                List.of("", "/a", "/a/b", "/a/b/1/c", "/a/b/0", "/a/b/9", "/z/a", "/a", "/none/a")
                        .stream()
                        .map(Pointer::of)
                        .toList();
        List<List<String>> found = inOnePass(json, pointers);
        assertEquals(oneByOne(json, pointers), found);
        assertEquals(List.of(1, 1, 2, 1, 1, 0, 1, 1, 0), found.stream().map(List::size).toList());
    }

    /// A member that loads a snapshot builds each index alone, and must agree with the others.
    @Test
    void aNameThatOccursTwiceAndMalformedJsonGiveTheSameEitherWay() {
        List<Pointer> pointers = List.of(Pointer.of("/a"), Pointer.of("/a/b"), Pointer.of("/c"));
        for (String stored : List.of("{\"a\":1,\"a\":{\"b\":2}}", "{\"a\":1,\"c\":[2,", "")) {
            byte[] json = stored.getBytes(StandardCharsets.UTF_8);
            assertEquals(oneByOne(json, pointers), inOnePass(json, pointers), stored);
        }
    }

    @Test
    void randomDocumentsAndPointers() {
        Seeds.each(
                2_000,
                random -> {
                    byte[] json = Json.minify(document(random, 4));
                    List<Pointer> pointers =
                            IntStream.range(0, 1 + random.nextInt(12))
                                    .mapToObj(_ -> pointer(random))
                                    .toList();
                    assertEquals(oneByOne(json, pointers), inOnePass(json, pointers));
                });
    }

    private static Pointer pointer(RandomGenerator random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(4); i > 0; i--) {
            text.append('/').append(name(random).replace("~", "~0").replace("/", "~1"));
        }
        return Pointer.of(text.toString());
    }

    private static String name(RandomGenerator random) {
        return NAMES.get(random.nextInt(NAMES.size()));
    }

    private static String document(RandomGenerator random, int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 7)) {
            case 0 -> "null";
            case 1 -> Integer.toString(random.nextInt(3));
            case 2 -> Value.of(name(random)).json().toString();
            case 3, 4 ->
                    IntStream.range(0, random.nextInt(4))
                            .mapToObj(_ -> document(random, depth - 1))
                            .collect(Collectors.joining(", ", "[", "]"));
            default ->
                    NAMES.stream()
                            .filter(_ -> random.nextBoolean())
                            .map(it -> Value.of(it).json() + ": " + document(random, depth - 1))
                            .collect(Collectors.joining(", ", "{", "}"));
        };
    }
}
