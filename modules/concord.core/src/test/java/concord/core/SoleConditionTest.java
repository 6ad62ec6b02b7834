package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SoleConditionTest {

    private final Put put = Put.of("k", Value.of("new")).when(Condition.version(3));
    private final Delete delete = Delete.of("k").when(Condition.version(3));

    @Test
    void noOtherSecondCallDropsTheFirst() {
        Put put = Put.of("a", Value.of(1));
        Query query =
                Query.all().suffix("a").contains("b").pattern("c").range(put.key(), put.key());
        for (Executable second :
                List.<Executable>of(
                        () -> query.suffix("x"),
                        () -> query.contains("x"),
                        () -> query.pattern("x"),
                        () -> query.range(put.key(), Key.of("x")),
                        () -> query.offset(2).after(put.key()),
                        () -> put.lease(1).ttl(Duration.ofSeconds(1)))) {
            assertThrows(ConcordException.InvalidRequest.class, second);
        }
        Txn txn = Txn.of(put).then(Get.of("a")).otherwise(put).otherwise(Get.of("a"));
        assertEquals(List.of(put, Get.of("a")), txn.success());
        assertEquals(txn.success(), txn.failure());
    }

    @Test
    void aSecondConditionIsRefusedAndDoesNotTakeThePlaceOfTheFirst() {
        assertThrows(ConcordException.InvalidRequest.class, () -> put.when(Condition.PRESENT));
        assertThrows(ConcordException.InvalidRequest.class, () -> delete.when(Condition.PRESENT));
    }

    @Test
    void theSameConditionAgainIsTheSameWriteAndNoneTakesItAway() {
        assertEquals(put, put.when(Condition.version(3)));
        assertEquals(delete, delete.when(Condition.version(3)));
        assertEquals(Put.of("k", Value.of("new")), put.when(Condition.ALWAYS));
        assertEquals(Delete.of("k"), delete.when(Condition.ALWAYS));
    }
}
