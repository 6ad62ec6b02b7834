package concord.core.request;

import concord.core.Txn;
import concord.core.TxnResult;
import java.util.function.Supplier;

/// A thread that works under a hold. The store passes its transactions through it, so that the
/// interrupt of a planned stop does not fail the work's last checkpoint.
public interface FencedWriter {

    /// The calling thread's, if it works under a hold.
    ScopedValue<FencedWriter> CURRENT = ScopedValue.newInstance();

    /// Sends a transaction of that thread.
    TxnResult write(Txn txn, Supplier<TxnResult> send);
}
