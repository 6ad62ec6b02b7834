package concord.core.command;

import concord.core.Amend;
import concord.core.Condition;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Lifetime;
import concord.core.Operation;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Range;
import concord.core.Touch;
import concord.core.Txn;
import java.util.List;

/// Finds the oldest format of [Codec] that can hold a command.
final class Formats {

    private Formats() {}

    static int of(Command command) {
        return switch (command) {
            case Command.Write(var mutation) -> of(mutation);
            case Command.Transact(Txn txn) -> ofParts(txn);
            case Command.Tick tick -> 2;
            case Command.DeleteWhere(var query) -> query.where().map(Formats::of).orElse(2);
            case Command.CreateIndex(var index) -> index.includesRaw() ? 6 : 2;
            case Command.DropIndex dropIndex -> 2;
            case Command.Grant grant -> 2;
            case Command.KeepAlive keepAlive -> 2;
            case Command.Revoke revoke -> 2;
            case AccessCommand accessCommand -> 3;
            case RestoreCommand restoreCommand -> 4;
            case Command.GrantChosen grantChosen -> 5;
            case Command.GrantAndPut grantAndPut -> Codec.GRANT_AND_PUT_FORMAT;
            case Command.SetAttribute setAttribute -> 5;
            case Command.ContinueAbove above -> Codec.BOUNDED_FORMAT;
            case Command.Permitted(var permit, Command permitted) ->
                    Math.max(Codec.BOUNDED_FORMAT, of(permitted));
        };
    }

    private static int ofParts(Txn txn) {
        int format = Math.max(of(txn.success()), of(txn.failure()));
        for (Txn.Compare compare : txn.compares()) {
            format = Math.max(format, of(compare.condition()));
        }
        return format;
    }

    private static int of(List<Operation> operations) {
        int format = 2;
        for (Operation operation : operations) {
            format = Math.max(format, of(operation));
        }
        return format;
    }

    private static int of(Operation operation) {
        return switch (operation) {
            case Put put ->
                    put.lifetime() instanceof Lifetime.Leased(long id) && id < 0
                            ? Math.max(5, of(put.condition()))
                            : of(put.condition());
            case Delete delete -> of(delete.condition());
            case Touch touch -> 2;
            case Get get -> 2;
            case Range range -> 2;
            case Amend amend -> 5;
            case CountedRange countedRange -> 5;
            case DeleteRange deleteRange -> 5;
            case Txn txn -> Math.max(5, ofParts(txn));
        };
    }

    private static int of(Condition condition) {
        return switch (condition) {
            case Condition.Always always -> 2;
            case Condition.Exists exists -> 2;
            case Condition.Numbered numbered -> 2;
            case Condition.Valued valued -> 2;
            case Condition.Where(var predicate) -> of(predicate);
            case Condition.Bytewise bytewise -> 5;
            case Condition.UpTo(var end, Condition each) -> Math.max(5, of(each));
        };
    }

    private static int of(Predicate predicate) {
        return predicate.includesRaw() ? 6 : 2;
    }
}
