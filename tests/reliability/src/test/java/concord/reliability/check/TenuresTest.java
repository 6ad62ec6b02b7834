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
    void holders_may_follow_each_other_and_other_locks_do_not_count() {
        assertEquals(
                List.of(),
                found(job(7, 30, 40), job(3, 10, 20), new Tenure("other", "n2", 5, 0, 50)));
    }

    @Test
    void an_answer_that_a_pause_delays_beyond_the_next_tenure_proves_nothing() {
        assertEquals(List.of(), found(job(3, 90, 10), job(7, 30, 40)));
    }

    @Test
    void a_holder_that_goes_on_is_found_beside_each_successor() {
        assertEquals(
                List.of("two holders", "two holders"),
                found(job(3, 10, 90), job(7, 30, 20), job(9, 50, 60)));
    }

    @Test
    void a_later_holder_with_a_lower_token_is_found() {
        assertEquals(List.of("a token went back"), found(job(7, 10, 20), job(3, 30, 40)));
    }

    @Test
    void a_repeated_token_is_found() {
        assertEquals(List.of("a token was granted twice"), found(job(7, 10, 20), job(7, 30, 40)));
    }
}
