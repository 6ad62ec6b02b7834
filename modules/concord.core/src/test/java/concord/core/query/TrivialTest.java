package concord.core.query;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Filters that a script makes from an empty list or an unset variable.
class TrivialTest {

    @Test
    void aPatternThatMatchesEveryKeyDeletesNothingHoweverItIsSpelled() {
        try (Concord concord = Concord.inMemory()) {
            concord.store().put("key", Value.of(1));
            for (String pattern :
                    List.of(
                            "",
                            ".*",
                            "^()",
                            "^tmp/|",
                            ".*.*",
                            "^(a|)",
                            "()$",
                            "^.*.*$",
                            "x*",
                            "^.+$",
                            "(?i)",
                            "^[^/]*",
                            "^(a\\.b|.*)$",
                            "^[\\s\\S]*$",
                            "\\d{0,400}")) {
                assertThrows(
                        ConcordException.InvalidRequest.class,
                        () -> concord.store().deleteWhere(Query.all().pattern(pattern)),
                        pattern);
            }
            assertEquals(1, concord.store().count(Query.all()));
        }
    }

    @Test
    void aPatternThatSparesSomeKeysIsAFilter() {
        for (String pattern :
                List.of(
                        "^tmp/",
                        "^.$",
                        "..",
                        "^.{1,64}$",
                        "^[^/]*$",
                        "[^^]",
                        "^[ -~]*$",
                        "^$",
                        "\\w",
                        "^([^t]|t[^m]|tm[^p])",
                        "^($|[^t]|t($|[^m]|m($|[^p])))")) {
            assertFalse(Trivial.matchesEveryKey(pattern), pattern);
        }
    }

    @Test
    void aSearchForAnEmptyTextIsNoFilter() {
        Predicate empty = Predicate.startsWith("/state", "");
        for (Predicate it : List.of(empty, Predicate.contains("/state", Value.of("")))) {
            assertThrows(
                    ConcordException.InvalidRequest.class,
                    () -> Trivial.refuseToDelete(Query.withPrefix("jobs/").where(it)));
        }
        assertDoesNotThrow(() -> Trivial.refuseToDelete(Query.all().where(empty.not())));
    }
}
