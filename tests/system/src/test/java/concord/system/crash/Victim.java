package concord.system.crash;

import java.io.IOException;

/// The process to kill: a durable store under load.
interface Victim {

    /// Starts the process on the data that the last one left, looks at all documents and stores the
    /// missing ones, until that is done or the process is killed.
    ///
    /// @return whether it was killed
    boolean run(Ledger ledger, Kill kill) throws IOException, InterruptedException;
}
