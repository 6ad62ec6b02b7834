package concord.reliability.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.reliability.check.Tenures.Tenure;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenuresTest {

    private static Tenure job(long token, long firstAnswer, long lastQuestion) {
        return new Tenure("job", "n1", token, firstAnswer, lastQuestion);
    }

    private static List<String> found(Tenure... tenures) {
        return Tenures.check(List.of(tenures)).stream()
                .map(it -> it.substring(0, it.indexOf(':')))
                .toList();
    }

    @Test
    void holdersMayFollowEachOtherAndLocksAreIndependent() {
        assertEquals(
                List.of(),
                found(job(7, 30, 40), job(3, 10, 20), new Tenure("other", "n2", 5, 0, 50)));
    }

    @Test
    void anAnswerDelayedByAPauseIsNoViolation() {
        assertEquals(List.of(), found(job(3, 90, 10), job(7, 30, 40)));
    }

    @Test
    void anOverlapIsReportedForEachSuccessor() {
        assertEquals(
                List.of("two holders", "two holders"),
                found(job(3, 10, 90), job(7, 30, 20), job(9, 50, 60)));
    }

    @Test
    void aLaterHolderWithALowerTokenIsFound() {
        assertEquals(List.of("a token went back"), found(job(7, 10, 20), job(3, 30, 40)));
    }

    @Test
    void aRepeatedTokenIsFound() {
        assertEquals(List.of("a token was granted twice"), found(job(7, 10, 20), job(7, 30, 40)));
    }
}
