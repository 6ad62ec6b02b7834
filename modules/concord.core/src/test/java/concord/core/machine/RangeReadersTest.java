package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import concord.core.Amend;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Index;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Txn;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.property.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Readers of ranges and indexes against the one writer. Each revision has the same number of live
/// keys among thousands of deleted ones, so a reader can tell when it has skipped one.
@Tag("long")
class RangeReadersTest {

    private static final int KEYS = 10_000;
    private static final int LIVE = 8;
    private static final Value OPEN = Value.of("open");
    private static final Value DOCUMENT = Value.json("{\"state\":\"open\"}");

    /// It makes a transaction roll back.
    private static final Amend REFUSED =
            new Amend(Key.of("absent"), Optional.of(OPEN), Optional.empty(), false);

    @Test
    void readersMissNoLiveKeyWhileKeysAreDeletedRecreatedRolledBackAndCompacted() {
        Seeds.each(
                1,
                random -> {
                    Driver driver = new Driver();
                    driver.ride(new Command.CreateIndex(Index.of("state", "/state")));
                    List<Key> live = new ArrayList<>();
                    while (live.size() < LIVE) {
                        live.add(unused(live, random));
                        driver.ride(new Command.Write(Put.of(live.getLast(), DOCUMENT)));
                    }
                    try (ExecutorService threads = Executors.newCachedThreadPool()) {
                        Future<?> writer = threads.submit(() -> write(driver, live, random));
                        Future<?> other = threads.submit(() -> read(driver.machine, writer));
                        read(driver.machine, writer);
                        other.get();
                        writer.get();
                    }
                });
    }

    private static void write(Driver driver, List<Key> live, RandomGenerator random) {
        for (int i = 1; i <= 30_000; i++) {
            Put put = Put.of(unused(live, random), DOCUMENT);
            if (random.nextInt(4) == 0) {
                Txn txn = Txn.of(DeleteRange.all(), put, REFUSED);
                assertInstanceOf(Reply.Refused.class, driver.ride(new Command.Transact(txn)));
            } else {
                Key gone = live.set(random.nextInt(LIVE), put.key());
                driver.ride(new Command.Transact(Txn.of(Delete.of(gone), put)));
            }
            if (i % 10_000 == 0) {
                driver.ride(new Command.Tick(driver.machine.counts().revision() - 1_000));
            } else if (i % 10_000 == 5_000) {
                reload(driver);
            }
        }
    }

    private static void reload(Driver driver) {
        try {
            driver.machine.restore(new ByteArrayInputStream(driver.image()));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Key unused(List<Key> live, RandomGenerator random) {
        Key key = Key.of("key/" + random.nextInt(KEYS));
        return live.contains(key) ? unused(live, random) : key;
    }

    private static void read(StoreMachine machine, Future<?> writer) {
        while (!writer.isDone()) {
            try (View view = machine.view(OptionalLong.empty())) {
                assertEquals(LIVE, view.count(Range.all()));
                assertEquals(LIVE, view.count(Range.all().reversed()));
                assertEquals(LIVE, view.count(Query.all().where(Predicate.equal("/state", OPEN))));
                assertEquals(LIVE, Driver.all(view.cursor("state", OPEN, OPEN)).size());
            }
        }
    }
}
