package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Condition;
import concord.core.Delete;
import concord.core.Get;
import concord.core.Index;
import concord.core.Put;
import concord.core.Txn;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.command.AccessCommand;
import concord.core.command.Command;
import concord.core.request.Permit;
import concord.core.value.TokenHash;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The estimates of memory, on which the limit of a store rests.
class MemoryTest {

    private static final String LONG = "k".repeat(250);
    private static final Put PUT = Put.of(LONG, Value.raw(new byte[1_000]));
    private static final Index INDEX = Index.of("n", "/n");

    private final Driver driver = new Driver();
    private final StoreMachine machine = driver.machine;

    /// @param leastBytes its content, and a low guess at the objects around that
    private record Thing(int leastBytes, Command add, Command remove) {}

    @Test
    void everythingCountsWithAboutItsSizeUntilItIsRemoved() {
        Command delete = new Command.Write(Delete.of(LONG));
        TokenHash hash = TokenHash.of("secret");
        var role = new AccessRole("r", List.of(Grant.onPrefix(LONG, Permission.READ)));
        for (Thing thing :
                List.of(
                        new Thing(1_400, new Command.Write(PUT), delete),
                        new Thing(1_450, new Command.Write(PUT.ttl(Duration.ofDays(1))), delete),
                        new Thing(300, new Command.GrantChosen(1, 1_000), new Command.Revoke(1)),
                        new Thing(
                                1_000, new Command.CreateIndex(INDEX), new Command.DropIndex("n")),
                        new Thing(
                                300,
                                new AccessCommand.PutRole(role),
                                new AccessCommand.DropRole("r")),
                        new Thing(
                                400,
                                new AccessCommand.CreateToken(
                                        LONG, hash, List.of("admin"), 0, false),
                                new AccessCommand.RevokeToken(hash.id())))) {
            driver.ride(thing.add);
            assertAbout(thing.leastBytes, machine.heldBytes(Long.MAX_VALUE));
            driver.ride(thing.remove);
            compact();
            assertEquals(0, machine.heldBytes(0), thing::toString);
        }
    }

    @Test
    void idempotencyRecordsCount() {
        for (int count = 1; count < 5; count++) {
            driver.ride(new Command.Transact(Txn.of(Delete.of("absent")).once(LONG + count)));
            assertAbout(400L * count, machine.heldBytes(0));
        }
    }

    @Test
    void theHistoryCountsWithTheValuesThatOnlyItKeepsAndOnlyBeyondItsAllowance() {
        for (int keys = 1; keys < 5; keys++) {
            Command write =
                    new Command.Transact(
                            Txn.of(
                                    IntStream.range(0, keys)
                                            .mapToObj(i -> Put.of("key" + i, PUT.value()))
                                            .toArray(Put[]::new)));
            driver.ride(write);
            compact();
            long content = machine.heldBytes(0);
            driver.ride(write);

            assertAbout(1_100L * keys, machine.historyBytes());
            assertEquals(content + machine.historyBytes() - 100, machine.heldBytes(100));
        }
    }

    @Test
    void eachKindOfReaderKeepsCompactedValuesUntilItEnds() throws Exception {
        for (Supplier<AutoCloseable> open :
                List.<Supplier<AutoCloseable>>of(
                        machine::capture,
                        machine::backupNow,
                        () -> machine.view(OptionalLong.empty()))) {
            machine.backup().cancel(false);
            driver.ride(new Command.Write(PUT));
            try (var _ = open.get()) {
                AutoCloseable closedTwice = open.get();
                closedTwice.close();
                closedTwice.close();
                driver.ride(new Command.Write(Delete.of(LONG)));
                compact();
                assertAbout(1_100, machine.heldBytes(0));
            }
            compact();
            assertEquals(0, machine.heldBytes(0));
            assertFalse(machine.changedKeys(machine.counts().revision(), _ -> {}));
        }
    }

    @Test
    void writesReclaimWhatATickHadToLeave() {
        driver.ride(Collections.nCopies(500, new Command.Write(PUT)));
        try (var _ = machine.capture()) {
            compact();
        }
        driver.ride(Collections.nCopies(10, new Command.Write(PUT)));
        assertEquals(machine.heldBytes(Long.MAX_VALUE), machine.heldBytes(machine.historyBytes()));
    }

    @Test
    void aWriteOfAnyKindIsChargedWhatItsPostingsThenTake() {
        Put put = Put.of("a", Value.json("{\"n\":[1,2,\"three\"]}"));
        Put other = Put.of("b", Value.json("{\"n\":4}"));
        for (Command write :
                List.of(
                        new Command.Write(put),
                        new Command.Write(PUT),
                        new Command.GrantAndPut(1_000, put.lease(9)),
                        new Command.Permitted(Permit.ANONYMOUS, new Command.Write(put)),
                        new Command.Transact(
                                Txn.of(put, Txn.of(other), Get.of("a")).otherwise(other)),
                        new Command.Transact(
                                Txn.when("a", Condition.PRESENT).then(other).otherwise(put)))) {
            Driver indexed = new Driver();
            indexed.ride(new Command.CreateIndex(INDEX));
            long charged = indexed.machine.growth(write);

            assertEquals(0, machine.growth(write));
            assertEquals(
                    taken(indexed, write) - taken(new Driver(), write), charged, write::toString);
        }
    }

    /// The larger store is judged by samples.
    @ParameterizedTest
    @CsvSource({"0, 0", "2000000, 0.2"})
    void aNewIndexIsChargedWhatItAndTheUnfinishedOnesThenTake(int otherBytes, double error) {
        driver.ride(new Command.Write(PUT.value(Value.raw(new byte[otherBytes]))));
        for (int i = 0; i < 200; i++) {
            driver.ride(document(i));
        }
        Command first = new Command.CreateIndex(INDEX);
        driver.ride(List.of(first, document(200)));
        Command second = new Command.CreateIndex(Index.of("second", "/n"));
        long charged = machine.growth(second);

        assertEquals(0, machine.growth(first));
        long taken = taken(driver, second) + taken(driver, new Command.Tick(0));
        assertEquals(1, (double) charged / taken, error);
    }

    private static Command document(int number) {
        return new Command.Write(Put.of("key" + number / 2, Value.json("{\"n\":" + number + "}")));
    }

    private static long taken(Driver driver, Command command) {
        long before = driver.machine.heldBytes(Long.MAX_VALUE);
        driver.ride(command);
        return driver.machine.heldBytes(Long.MAX_VALUE) - before;
    }

    private void compact() {
        driver.ride(new Command.Tick(Long.MAX_VALUE));
    }

    private static void assertAbout(long least, long bytes) {
        assertTrue(least <= bytes && bytes <= least * 3 / 2, bytes + " bytes for " + least);
    }
}
