package concord.core.command;

import concord.core.Amend;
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
import concord.core.Value;
import org.jspecify.annotations.Nullable;

/// The parts that puts and amends have in common. Permissions and limits rest on them. A nested
/// transaction has none of its own.
public final class Writes {

    private Writes() {}

    /// The lease that an operation attaches its key to, or 0.
    public static long lease(Operation operation) {
        Lifetime lifetime =
                switch (operation) {
                    case Put put -> put.lifetime();
                    case Amend amend -> amend.lifetime().orElse(Lifetime.UNLIMITED);
                    case Delete delete -> Lifetime.UNLIMITED;
                    case Touch touch -> Lifetime.UNLIMITED;
                    case DeleteRange deleteRange -> Lifetime.UNLIMITED;
                    case Get get -> Lifetime.UNLIMITED;
                    case Range range -> Lifetime.UNLIMITED;
                    case CountedRange countedRange -> Lifetime.UNLIMITED;
                    case Txn txn -> Lifetime.UNLIMITED;
                };
        return lifetime instanceof Lifetime.Leased(long id) ? id : 0;
    }

    /// The value that an operation stores, or null.
    public static @Nullable Value value(Operation operation) {
        return switch (operation) {
            case Put put -> put.value();
            case Amend amend -> amend.value().orElse(null);
            case Delete delete -> null;
            case Touch touch -> null;
            case DeleteRange deleteRange -> null;
            case Get get -> null;
            case Range range -> null;
            case CountedRange countedRange -> null;
            case Txn txn -> null;
        };
    }

    /// The length of the value that an operation stores, or 0.
    public static int valueBytes(Operation operation) {
        Value value = value(operation);
        return value == null ? 0 : value.length();
    }
}
