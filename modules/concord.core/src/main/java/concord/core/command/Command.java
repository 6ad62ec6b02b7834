package concord.core.command;

import concord.core.Delete;
import concord.core.Index;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Query;
import concord.core.Touch;
import concord.core.Txn;

/// Whatever changes the store. Sealed, and switched over without `default`, so that the compiler
/// lists the places that a new command has to visit.
public sealed interface Command
        permits Command.Write,
                Command.Transact,
                Command.Tick,
                Command.DeleteWhere,
                Command.CreateIndex,
                Command.DropIndex,
                Command.Grant,
                Command.KeepAlive,
                Command.Revoke,
                AccessCommand,
                RestoreCommand {

    /// Whether it may leave more in the store than there was, whatever the store holds: what sets
    /// or makes something does, and what removes it, ends it or lets it live does not.
    default boolean addsData() {
        return switch (this) {
            case Write(var mutation) -> addsData(mutation);
            case CreateIndex _, Grant _ -> true;
            case Transact(Txn txn) ->
                    txn.success().stream().anyMatch(it -> addsData(it))
                            || txn.failure().stream().anyMatch(it -> addsData(it));
            case Tick _, DeleteWhere _, DropIndex _, KeepAlive _, Revoke _ -> false;
            // Without the first token nobody could come in to remove something.
            case AccessCommand.CreateToken token -> !token.first();
            case AccessCommand.PutRole _ -> true;
            case AccessCommand.RevokeToken _, AccessCommand.DropRole _ -> false;
            case RestoreCommand.Begin _, RestoreCommand.Append _, RestoreCommand.Commit _ -> true;
            case RestoreCommand.Abort _ -> false;
        };
    }

    private static boolean addsData(Operation operation) {
        return operation instanceof Mutation<?>
                && !(operation instanceof Delete || operation instanceof Touch);
    }

    /// The oldest format that can hold it. A member that reads only older ones cannot apply it.
    default int format() {
        return Codec.format(this);
    }

    /// Writes one key.
    record Write(Mutation<?> mutation) implements Command {}

    /// Executes operations at one revision.
    record Transact(Txn txn) implements Command {}

    /// Moves log time on, so that what is due goes, and forgets history.
    ///
    /// @param compactTo the oldest revision to keep readable; lower than it is changes nothing
    record Tick(long compactTo) implements Command {}

    /// Removes every entry that a query finds, at one revision.
    record DeleteWhere(Query query) implements Command {}

    /// Creates an index.
    record CreateIndex(Index index) implements Command {}

    /// Drops an index.
    record DropIndex(String name) implements Command {}

    /// Grants a lease.
    ///
    /// @param ttlMillis how long it lives
    record Grant(long ttlMillis) implements Command {}

    /// Lets a lease live its whole time again.
    record KeepAlive(long lease) implements Command {}

    /// Ends a lease and removes its keys.
    record Revoke(long lease) implements Command {}
}
