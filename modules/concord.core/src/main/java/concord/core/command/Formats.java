package concord.core.command;

import concord.core.Amend;
import concord.core.Condition;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Lifetime;
import concord.core.Operation;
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
            case Command.Transact(Txn txn) -> ofOutermost(txn);
            case Command.Tick _,
                    Command.DeleteWhere _,
                    Command.CreateIndex _,
                    Command.DropIndex _,
                    Command.Grant _,
                    Command.KeepAlive _,
                    Command.Revoke _ ->
                    2;
            case AccessCommand _ -> 3;
            case RestoreCommand _ -> 4;
            case Command.GrantChosen _, Command.SetAttribute _ -> 5;
            case Command.ContinueAbove _ -> 6;
            case Command.Permitted(_, Command permitted) ->
                    Math.max(PermitCodec.FORMAT, of(permitted));
        };
    }

    private static int ofOutermost(Txn txn) {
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
                            ? 5
                            : of(put.condition());
            case Delete delete -> of(delete.condition());
            case Touch _, Get _, Range _ -> 2;
            case Amend _, CountedRange _, DeleteRange _, Txn _ -> 5;
        };
    }

    private static int of(Condition condition) {
        return switch (condition) {
            case Condition.Always _,
                    Condition.Exists _,
                    Condition.Numbered _,
                    Condition.Valued _,
                    Condition.Where _ ->
                    2;
            case Condition.Bytewise _, Condition.UpTo _ -> 5;
        };
    }
}
