package concord.core.query;

import concord.core.ConcordException;
import concord.core.Predicate;
import concord.core.Value;
import java.util.List;

/// The measures of a predicate that its cost follows from.
///
/// @param tests how many fields it tests; each test reads the document once
/// @param bytes about the length of its JSON
/// @param includesRaw whether a document may have to be validated first
public record PredicateSize(long tests, long bytes, boolean includesRaw) {

    /// The most bytes of predicates and search strings in one request. Each member that decodes
    /// them builds trees of up to a hundred times the size.
    private static final int MAX_BYTES = 512 << 10;

    /// About the JSON of a predicate without its field and operand.
    private static final int OWN_BYTES = 32;

    /// The cost of a test in addition to reading the document.
    private static final int TEST_UNITS = 64;

    /// The cost of finding that a raw value is not JSON, in addition to reading it.
    private static final int RAW_UNITS = 512;

    /// Refuses a request whose predicates and search strings have too many bytes.
    public static void require(long bytes) {
        if (bytes > MAX_BYTES) {
            throw new ConcordException.InvalidRequest(
                    "the predicates and search texts of the request have about "
                            + bytes
                            + " bytes; at most "
                            + MAX_BYTES
                            + " are allowed: split it, or compare revisions");
        }
    }

    public static PredicateSize of(Predicate predicate) {
        return switch (predicate) {
            case Predicate.Compare(var pointer, var comparison, var operand) ->
                    test(pointer, operand.length());
            case Predicate.In(var pointer, var values) ->
                    test(pointer, values.stream().mapToLong(Value::length).sum() + values.size());
            case Predicate.Exists(var pointer) -> test(pointer, 0);
            case Predicate.StartsWith(var pointer, var text) -> test(pointer, text.length());
            case Predicate.Contains(var pointer, var part) -> test(pointer, part.length());
            case Predicate.And(var all) -> of(all);
            case Predicate.Or(var any) -> of(any);
            case Predicate.Not(var other) -> of(List.of(other));
            case Predicate.IncludingRaw(var whole) -> {
                PredicateSize size = of(List.of(whole));
                yield new PredicateSize(size.tests, size.bytes, true);
            }
        };
    }

    private static PredicateSize test(String pointer, long operandBytes) {
        return new PredicateSize(1, OWN_BYTES + pointer.length() + operandBytes, false);
    }

    private static PredicateSize of(List<Predicate> predicates) {
        long tests = predicates.isEmpty() ? 1 : 0;
        long bytes = OWN_BYTES;
        for (Predicate predicate : predicates) {
            PredicateSize size = of(predicate);
            tests += size.tests;
            bytes += size.bytes;
        }
        return new PredicateSize(tests, bytes, false);
    }

    /// The most units of a [CostBudget] that it takes for one document, once it is compiled.
    public long cost(int documentBytes) {
        long validation =
                includesRaw ? RAW_UNITS + (long) CostBudget.RAW_PASSES * documentBytes : 0;
        return validation + tests * (TEST_UNITS + documentBytes);
    }
}
