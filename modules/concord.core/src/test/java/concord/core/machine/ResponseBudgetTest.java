package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.ConcordException;
import concord.core.CountedPage;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Entry;
import concord.core.Get;
import concord.core.Key;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Range;
import concord.core.Txn;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.value.StoredValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The limit on a transaction's reads, which every member applies, and again at each start.
class ResponseBudgetTest {

    private static final StoredValue LARGE = ofLength(Txn.RESULTS_MAX_BYTES / 8);

    private final Driver driver = new Driver();

    /// A value that declares this length. Nothing here inflates it.
    private static StoredValue ofLength(long length) {
        return StoredValue.of(
                StoredValue.RAW_DEFLATED, new byte[(int) length / 1_000], (int) length);
    }

    private Reply transact(List<? extends Operation> operations) {
        return driver.ride(new Command.Transact(Txn.of(operations.toArray(Operation[]::new))));
    }

    private void refused(List<? extends Operation> operations) {
        long before = driver.machine.counts().revision();
        var refused = assertInstanceOf(Reply.Refused.class, transact(operations));
        assertEquals(Reply.Reason.BATCH_TOO_LARGE, refused.reason());
        assertEquals(before, driver.machine.counts().revision());
    }

    @Test
    void getsOfMoreThanAMemberHasMemoryForAreRefused() {
        driver.ride(new Command.Write(Put.of("large", LARGE)));
        assertInstanceOf(Reply.ToTransact.class, transact(Collections.nCopies(7, Get.of("large"))));
        refused(Collections.nCopies(500, Get.of("large")));
    }

    @Test
    void rangesAreCutWhereTheyBecomeTooMuch() {
        for (int i = 0; i < 5; i++) {
            driver.ride(new Command.Write(Put.of("large/" + i, LARGE)));
        }
        assertInstanceOf(Reply.ToTransact.class, transact(List.of(Range.prefix("large/"))));
        refused(Collections.nCopies(500, Range.prefix("large/").limit(Integer.MAX_VALUE)));
    }

    @Test
    void earlierWritesOfTheTransactionAreRolledBack() {
        driver.ride(new Command.Write(Put.of("large", LARGE)));
        List<Operation> operations = new ArrayList<>();
        operations.add(Put.of("key", LARGE));
        operations.addAll(Collections.nCopies(8, Put.of("large", LARGE).returningPrevious()));
        refused(operations);
        assertEquals(1, driver.machine.counts().keys());
    }

    @Test
    void oneEntryAloneMayAlwaysBeRead() {
        driver.ride(new Command.Write(Put.of("large", ofLength(Txn.RESULTS_MAX_BYTES + 1))));
        assertInstanceOf(Reply.ToTransact.class, transact(List.of(Get.of("large"))));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void everyKindOfResultMayFillTheLimitAndNoMore(int excess) {
        long overhead = Txn.resultBytes(new Entry(Key.of("a"), Value.raw(new byte[0]), 1, 1, 1));
        long half = Txn.RESULTS_MAX_BYTES / 2 - overhead;
        List<Put> puts = List.of(Put.of("a", ofLength(half)), Put.of("b", ofLength(half + excess)));
        Range b = Range.prefix("b");
        for (Operation second :
                List.of(
                        Get.of("b"),
                        b,
                        new CountedRange(b),
                        Delete.of("b").returningPrevious(),
                        new DeleteRange(b, true))) {
            transact(puts);
            assertEquals(
                    excess > 0,
                    transact(List.of(Get.of("a"), second)) instanceof Reply.Refused,
                    second::toString);
        }
    }

    @Test
    void outsideTheLogOnlySeveralRangesAreLimited() {
        transact(IntStream.range(0, 9).mapToObj(i -> Put.of("large/" + i, LARGE)).toList());
        CountedRange all = new CountedRange(Range.all());
        try (View view = driver.machine.view(OptionalLong.empty())) {
            assertEquals(
                    9,
                    ((CountedPage) view.inspect(Txn.of(all)).results().getFirst())
                            .entries()
                            .size());
            assertThrows(
                    ConcordException.BatchTooLarge.class, () -> view.inspect(Txn.of(all, all)));
        }
    }
}
