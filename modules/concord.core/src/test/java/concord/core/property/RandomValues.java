package concord.core.property;

import concord.core.Comparison;
import concord.core.Index;
import concord.core.Predicate;
import concord.core.Value;
import concord.core.value.StoredValue;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Generates values of all sizes, and predicates and indexes that are about their fields.
public final class RandomValues {

    private static final List<String> DOCUMENTS =
            List.of(
                    "null",
                    "false",
                    "0",
                    "\"\"",
                    "{}",
                    "[]",
                    "-0.10",
                    "1E400",
                    "{\"a\":[1,{\"b\":null}],\"é\":\"\uD83D\uDE00\"}");

    private static final List<String> SCALARS =
            List.of(
                    "null",
                    "true",
                    "false",
                    "0",
                    "-0.0",
                    "1",
                    "1.0",
                    "10e-1",
                    "2",
                    "10",
                    "-3",
                    "1e400",
                    "-1e400",
                    "1e-400",
                    "\"\"",
                    "\"t\"",
                    "\"text\"",
                    "\"u\"",
                    "\"\uffff\"",
                    "\"\uD83D\uDE00\"",
                    "\"\\u0000\"");

    private final Choices choose;

    public RandomValues(Choices choose) {
        this.choose = choose;
    }

    /// A value of any kind; a few fill more than a frame of a snapshot.
    Value value() {
        return switch (choose.below(10)) {
            case 0 -> Value.json(choose.oneOf(DOCUMENTS));
            case 1 -> scalar();
            case 2 -> {
                byte[] bytes = new byte[choose.oneIn(40) ? 70_000 : choose.oneOf(0, 1, 50)];
                choose.random().nextBytes(bytes);
                yield Value.raw(bytes);
            }
            case 3, 4 -> rawDocument();
            default -> Value.json(document());
        };
    }

    /// A value as it is stored: deflated or not.
    Value stored() {
        return choose.oneIn(4) ? StoredValue.of(value()).deflated(1) : value();
    }

    /// A scalar, in one of its spellings.
    public Value scalar() {
        return Value.json(spelling());
    }

    /// The other end of a lookup: the same scalar, a high one of its type, or any.
    public Value scalarAfter(Value from) {
        return choose.oneOf(
                from, Value.json(from.json().isNumber() ? "1e400" : "\"\uffff\""), scalar());
    }

    private String spelling() {
        return choose.oneOf(SCALARS);
    }

    private String document() {
        return switch (choose.below(4)) {
            case 0, 1 -> "{\"n\":" + spelling() + ",\"t\":" + spelling() + "}";
            case 2 -> "{\"n\":[" + spelling() + "," + spelling() + "," + spelling() + "]}";
            default -> "{\"t\":" + spelling() + "}";
        };
    }

    /// A document as raw bytes, with enough white space to be deflated. Some are broken.
    private Value rawDocument() {
        String text = document().replace(":", " :\n" + " ".repeat(choose.oneOf(0, 40, 1_024)));
        return Value.raw((text + (choose.oneIn(6) ? "}" : "")).getBytes(StandardCharsets.UTF_8));
    }

    Index index(String name) {
        Index index = Index.of(name, pointer());
        index = choose.oneIn(2) ? index.includingRaw() : index;
        return choose.oneIn(3) ? index.asUnique() : index;
    }

    Predicate wholePredicate(int depth) {
        return choose.oneIn(2) ? predicate(depth) : predicate(depth).includingRaw();
    }

    public Predicate predicate(int depth) {
        return switch (choose.below(depth > 0 ? 11 : 8)) {
            case 0 -> Predicate.exists(pointer());
            case 1 -> Predicate.in(pointer(), List.of(scalar(), scalar(), scalar()));
            case 2 -> Predicate.startsWith(pointer(), choose.oneOf("", "t", "text"));
            case 3 -> Predicate.contains(pointer(), scalar());
            case 8 -> predicate(depth - 1).and(predicate(depth - 1));
            case 9 -> predicate(depth - 1).or(predicate(depth - 1));
            case 10 -> predicate(depth - 1).not();
            default -> Predicate.field(pointer(), choose.oneOf(Comparison.values()), scalar());
        };
    }

    private String pointer() {
        return choose.oneOf("/n", "/n", "/t", "/t", "", "/n/0");
    }
}
