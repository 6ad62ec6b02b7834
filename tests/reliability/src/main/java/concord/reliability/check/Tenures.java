package concord.reliability.check;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Checks that a lock or an election has one holder at a time, and that its tokens only grow.
///
/// A recipe says "held" at some instant between a question and its answer, and a pause can stretch
/// that interval at will. So only two facts are used: a tenure had begun when its first "held"
/// arrived, and had not ended when the question for its last one was sent. All times are from the
/// harness's monotonic clock, which no fault moves.
public final class Tenures {

    /// One grant, as its holder saw it.
    ///
    /// @param name the lock or election
    /// @param holder the member that the holder ran in
    /// @param firstAnswer when the first "held" arrived
    /// @param lastQuestion when the question for the last "held" was sent
    public record Tenure(
            String name, String holder, long token, long firstAnswer, long lastQuestion) {}

    private Tenures() {}

    /// Requires each tenure to have ended before any with a higher token began.
    ///
    /// @return the violations
    static List<String> check(List<Tenure> tenures) {
        List<String> violations = new ArrayList<>();
        for (List<Tenure> ofOne :
                tenures.stream()
                        .sorted(comparingLong(Tenure::token))
                        .collect(groupingBy(Tenure::name, TreeMap::new, toList()))
                        .values()) {
            Tenure latest = ofOne.getFirst(); // the one that was held longest, of the lower tokens
            for (int i = 1; i < ofOne.size(); i++) {
                Tenure next = ofOne.get(i);
                if (next.token == ofOne.get(i - 1).token) {
                    violations.add(describe("a token was granted twice", ofOne.get(i - 1), next));
                } else if (latest.lastQuestion > next.firstAnswer) {
                    boolean overlap = next.lastQuestion > latest.firstAnswer;
                    boolean lasted = latest.firstAnswer < next.firstAnswer;
                    String what = overlap || lasted ? "two holders" : "a token went back";
                    violations.add(describe(what, latest, next));
                }
                if (next.lastQuestion > latest.lastQuestion) {
                    latest = next;
                }
            }
        }
        return violations;
    }

    private static String describe(String what, Tenure lower, Tenure higher) {
        return "%s: %s was held on %s with token %d, %d ms after it was granted on %s with token %d"
                .formatted(
                        what,
                        lower.name,
                        lower.holder,
                        lower.token,
                        (lower.lastQuestion - higher.firstAnswer) / 1_000_000,
                        higher.holder,
                        higher.token);
    }
}
