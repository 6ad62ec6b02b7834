package concord.raft.membership.succession;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.raft.cluster.Configuration;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Membership;
import concord.raft.cluster.MembershipMetadata;
import concord.raft.cluster.Peer;
import concord.raft.health.HealthReport;
import concord.raft.health.Standing;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The table of [Succession]. Each voter is a letter, `a` leads, and a slash divides the halves of
/// a joint configuration.
class SuccessionTest {

    private static final long TERM = 5;

    /// An answer is the last index of an orphan, or else what keeps the member from being one.
    /// Capital letters sort before the leader.
    @ParameterizedTest
    @CsvSource({
        "abc,     b=7 c=7,             b",
        "abc,     b=7 c=8,             c",
        "Aab,     A=7 b=7,             b",
        "ABa,     A=7 B=7,             A",
        "Aab,     A=8 b=7,             A",
        "abc,     a=hears b=7 c=7,     b",
        "abc,     a=9 b=7 c=7,         b",
        "abc,     a=leads b=7 c=7,     ''",
        "abc,     b=7,                 ''",
        "abc,     b=7 c=hears,         ''",
        "abc,     b=7 c=later,         ''",
        "ab,      b=7,                 ''",
        "abcde,   b=7 c=7,             ''",
        "abcde,   b=7 c=7 e=8,         e",
        "abcde,   b=7 c=7 d=7 e=hears, ''",
        "bcd,     b=7 d=7,             b",
        "abc/ade, b=7 c=7 d=7,         ''",
        "abc/ade, b=7 c=7 d=7 e=7,     b"
    })
    void aLeaderIsGoneOnlyIfAMajorityHasLostIt(String voters, String answers, String next) {
        assertEquals(
                next, decide(voters, new Succession.Gone(TERM, byName(answers, this::standing))));
    }

    private Standing standing(String answer) {
        return switch (answer) {
            case "leads" -> new Standing(TERM, false, -1, false);
            case "hears" -> new Standing(TERM, true, -1, false);
            case "later" -> new Standing(TERM + 1, true, 9, false);
            default -> new Standing(TERM, true, Long.parseLong(answer), false);
        };
    }

    /// An answer is the latency in milliseconds, while the leader has waited for 6 s.
    @ParameterizedTest
    @CsvSource({
        "abc,   b=0 c=1499,         bc",
        "abc,   b=0 c=1500,         ''",
        "abc,   b=0 c=stalled,      ''",
        "abc,   b=0,                ''",
        "abcde, b=0 c=0 d=5000 e=0, bce"
    })
    void aStalledLeaderYieldsToAFasterMajority(String voters, String answers, String next) {
        assertEquals(
                next, decide(voters, new Succession.Stalled(6_000, byName(answers, this::report))));
    }

    private HealthReport report(String answer) {
        boolean isStalled = answer.equals("stalled");
        long latency = isStalled ? 0 : Long.parseLong(answer);
        return new HealthReport("", false, "", isStalled, latency, 0, standing("hears"));
    }

    /// An answer lists the voters that a voter has reached, and itself if it keeps up.
    @ParameterizedTest
    @CsvSource({
        "abc,   a=abc b=abc c=abc,                  ''",
        "abc,   a=abc b=bc c=bc,                    bc",
        "abc,   a=a b=abc c=abc,                    bc",
        "abc,   a=abc b=bc c=abc,                   ''",
        "abc,   a=a b=b c=c,                        ''",
        "abc,   a=a b=bc c=c,                       ''",
        "abc,   a=abc b=bc,                         ''",
        "abc,   a=a,                                ''",
        "ab,    a=ab b=b,                           ''",
        "abcde, a=abcde b=abcd c=bc d=bd e=e,       b",
        "abcde, a=abcde b=abcd c=abcd d=bcde e=de,  ''",
        "abc,   a=a b=bc c=b,                       ''",
        "abcde, a=a b=bcde c=bcde d=bcde e=bcd,     bcd",
        "abcde, a=abc b=abcde c=abde d=bcde e=bcde, ''"
    })
    void aLeaderWithoutLinksYieldsToAVoterWithThem(String voters, String answers, String next) {
        Map<String, Set<String>> reached = byName(answers, it -> new HashSet<>(letters(it)));

        assertEquals(next, decide(voters, new Succession.Unreachable(reached)));
    }

    private static String decide(String voters, Succession.Evidence evidence) {
        List<List<Peer>> halves =
                Stream.of(voters.split("/", -1)).map(SuccessionTest::peers).toList();
        var members =
                new Configuration(
                        1,
                        new Membership(halves.getFirst(), List.of(), MembershipMetadata.NONE),
                        halves.size() > 1 ? halves.getLast() : List.of(),
                        List.of());
        return String.join("", new Succession(members, "a").successors(evidence));
    }

    private static List<Peer> peers(String names) {
        return letters(names).stream().map(it -> new Peer(it, new Endpoint(it, 7000))).toList();
    }

    private static List<String> letters(String text) {
        return text.chars().mapToObj(Character::toString).toList();
    }

    private static <T> Map<String, T> byName(String answers, Function<String, T> parse) {
        Map<String, T> parsed = new HashMap<>();
        for (String answer : answers.split(" ", -1)) {
            parsed.put(answer.substring(0, 1), parse.apply(answer.substring(2)));
        }
        return parsed;
    }
}
