package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Comparison;
import concord.core.Entry;
import concord.core.Eventually;
import concord.core.Index;
import concord.core.Page;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.command.Codec;
import concord.core.command.Command;
import concord.core.property.Choices;
import concord.core.property.Churn;
import concord.core.property.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A query has the same pages with and without an index, while writes and compactions go on.
class IndexedPagesTest {

    @Test
    void aStoreWithIndexesAnswersLikeOneWithout() {
        Seeds.each(
                4,
                random -> {
                    var twins = new Twins(new Churn(new Choices(random)));
                    twins.write(700);
                    for (int round = 0; round < 40; round++) {
                        twins.compareReads();
                        twins.compareDelete();
                    }
                });
    }

    /// No index serves an `or`, so one view gives both answers.
    @Test
    @Tag("long")
    void aConcurrentWriterChangesNoPage() {
        Seeds.each(
                2,
                random -> {
                    var churn = new Churn(new Choices(random));
                    var writes = new Churn(new Choices(new SplittableRandom(random.nextLong())));
                    var twins = new Twins(writes);
                    twins.write(700);
                    var writer = new FutureTask<>(() -> twins.write(3_000), true);
                    Thread.ofPlatform().daemon().start(writer);
                    do {
                        Query query = query(churn);
                        Predicate where = predicate(churn);
                        try (View view = twins.indexed.machine.view(OptionalLong.empty())) {
                            assertEquals(
                                    view.page(query.where(where.or(where))),
                                    view.page(query.where(where)));
                        }
                    } while (!writer.isDone());
                    Eventually.resultOf(writer);
                });
    }

    /// Two stores that get the same commands.
    private static final class Twins {
        private final Driver plain = new Driver();
        private final Driver indexed = new Driver();
        private final Churn churn;
        private final Choices any;

        /// The indexes of the plain store serve no query, and only take the same revisions.
        Twins(Churn churn) {
            this.churn = churn;
            this.any = churn.any();
            plain.format = indexed.format = any.oneIn(3) ? Codec.WHOLE_FORMAT - 1 : Codec.FORMAT;
            for (String name : List.of("n", "t")) {
                plain.ride(new Command.CreateIndex(Index.of(name, "/none")));
                indexed.ride(new Command.CreateIndex(Index.of(name, "/" + name)));
            }
        }

        void apply(Command command) {
            assertEquals(plain.ride(command), indexed.ride(command), command::toString);
        }

        void write(int count) {
            for (int i = 0; i < count; i++) {
                long newest = plain.machine.counts().revision();
                apply(
                        any.oneIn(40)
                                ? new Command.Tick(Math.max(0, newest - any.below(400)))
                                : churn.write());
            }
        }

        void compareDelete() {
            Query some = Query.withPrefix(churn.prefix());
            Query query = any.oneIn(3) ? some : some.suffix("" + any.below(10));
            apply(new Command.DeleteWhere(query.where(predicate(churn))));
        }

        void compareReads() {
            Query query = query(churn).where(predicate(churn));
            long newest = plain.machine.counts().revision();
            long past = any.random().nextLong(plain.machine.oldestRevision(), newest + 1);
            var revision = any.oneIn(2) ? OptionalLong.of(past) : OptionalLong.empty();
            try (View expected = plain.machine.view(revision);
                    View actual = indexed.machine.view(revision)) {
                assertTrue(actual.plan(query).index().isPresent());
                assertEquals(expected.count(query), actual.count(query), query::toString);
                comparePages(expected, actual, query);
                assertEquals(
                        Driver.all(expected.cursor(query)),
                        readSlowly(actual.cursor(query)),
                        query::toString);
            }
        }

        private void comparePages(View expected, View actual, Query first) {
            Query query = first;
            while (true) {
                Page page = expected.page(query);
                assertEquals(page, actual.page(query), query::toString);
                write(2);
                if (page.next().isEmpty()) {
                    return;
                }
                query = first.after(page.next().get());
            }
        }

        private List<Entry> readSlowly(View.Cursor cursor) {
            List<Entry> all = new ArrayList<>();
            for (Entry entry = cursor.next(); entry != null; entry = cursor.next()) {
                all.add(entry);
                write(1);
            }
            return all;
        }
    }

    private static Query query(Churn churn) {
        Choices any = churn.any();
        Query query = any.oneIn(3) ? Query.withPrefix(churn.prefix()) : Query.all();
        if (any.oneIn(4)) {
            var first = churn.key();
            query = query.range(first, any.oneIn(4) ? first : churn.key());
        }
        query = any.oneIn(2) ? query.reversed() : query;
        query = any.oneIn(3) ? query.after(churn.key()) : query;
        query = any.oneIn(6) ? query.suffix("" + any.below(10)) : query;
        return any.oneIn(4) ? query : query.limit(1 + any.below(40));
    }

    private static Predicate predicate(Churn churn) {
        Choices any = churn.any();
        Comparison order = any.oneOf(Comparison.LESS, Comparison.GREATER_OR_EQUAL);
        Predicate indexed =
                switch (any.below(7)) {
                    case 0 -> Predicate.equal("/n", churn.number());
                    case 1 -> Predicate.in("/n", Stream.generate(churn::number).limit(16).toList());
                    case 2 -> Predicate.in("/t", List.of(churn.time(), churn.time()));
                    case 3 -> Predicate.field("/t", order, churn.time());
                    default -> Predicate.field("/n", order, churn.number());
                };
        return any.oneIn(4) ? indexed.and(Predicate.equal("/n", churn.number()).not()) : indexed;
    }
}
