package concord.system.crash;

import java.io.IOException;

/// The process to kill: a durable store under load.
interface CrashTarget {

    /// Starts the process on the previous run's data, checks all documents and stores the missing
    /// ones, until it finishes or is killed.
    ///
    /// @return whether it was killed
    boolean run(Ledger ledger, Kill kill) throws IOException, InterruptedException;
}
