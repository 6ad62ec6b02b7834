package concord.cli.keys;

import concord.cli.shell.Table;
import concord.core.CountedPage;
import concord.core.CountedRange;
import concord.core.DeleteRange;
import concord.core.DeletedRange;
import concord.core.Entry;
import concord.core.Get;
import concord.core.Got;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Outcome;
import concord.core.Page;
import concord.core.Range;
import concord.core.Result;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.json.TxnFields;
import java.util.Locale;
import java.util.Optional;

/// The results of a transaction as rows of a table.
final class TxnAnswer {

    private TxnAnswer() {}

    static void row(Table table, Operation operation, Result result) {
        switch (result) {
            case Mutation.Effect effect ->
                    outcome(table, operation, effect.outcome(), effect.previous());
            case DeletedRange(long count, _, var previous) -> {
                table.row("delete_range", count + " deleted", "-", "-", "-");
                previous.forEach(it -> entry(table, "delete_range", "before", it, false));
            }
            case TxnResult(boolean succeeded, _, var results) -> {
                table.row("txn", succeeded ? "succeeded" : "failed", "-", "-", "-");
                Txn nested = (Txn) operation;
                var executed = (succeeded ? nested.success() : nested.failure()).iterator();
                results.forEach(it -> row(table, executed.next(), it));
            }
            case CountedPage page ->
                    page.entries().forEach(it -> entry(table, "range", "found", it, false));
            case Got got -> {
                if (got.entry().isPresent()) {
                    entry(table, "get", "found", got.entry().get(), false);
                } else {
                    table.row("get", "not found", key(operation), "-", "-");
                }
            }
            case Page page -> {
                boolean keysOnly = operation instanceof Range range && range.keysOnly();
                if (page.entries().isEmpty()) {
                    table.row("range", "none", "-", "-", "-");
                }
                page.entries().forEach(it -> entry(table, "range", "found", it, keysOnly));
                if (page.next().isPresent()) {
                    table.row("range", "more follow", "-", "-", "-");
                }
            }
        }
    }

    private static void outcome(
            Table table, Operation operation, Outcome outcome, Optional<Entry> previous) {
        table.row(
                TxnFields.name(operation),
                outcome.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                key(operation),
                "-",
                previous.map(it -> "before: " + RawValues.shown(it.value())).orElse("-"));
    }

    private static void entry(
            Table table, String operation, String result, Entry entry, boolean keysOnly) {
        table.row(
                operation,
                result,
                entry.key(),
                entry.modRevision(),
                keysOnly ? "-" : RawValues.shown(entry.value()));
    }

    private static String key(Operation operation) {
        return switch (operation) {
            case Mutation<?> mutation -> mutation.key().toString();
            case Get get -> get.key().toString();
            case Range _, CountedRange _, DeleteRange _, Txn _ -> "-";
        };
    }
}
