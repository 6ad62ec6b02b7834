package concord.core.command;

import concord.core.Amend;
import concord.core.Lifetime;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Value;

/// The parts that puts and amends have in common.
public final class Writes {

    private Writes() {}

    /// The lease that an operation attaches its key to, or 0.
    public static long lease(Operation operation) {
        Lifetime lifetime =
                switch (operation) {
                    case Put put -> put.lifetime();
                    case Amend amend -> amend.lifetime().orElse(Lifetime.UNLIMITED);
                    default -> Lifetime.UNLIMITED;
                };
        return lifetime instanceof Lifetime.Leased(long id) ? id : 0;
    }

    /// The length of the value that an operation stores, or 0.
    public static int valueBytes(Operation operation) {
        return switch (operation) {
            case Put put -> put.value().length();
            case Amend amend -> amend.value().map(Value::length).orElse(0);
            default -> 0;
        };
    }
}
