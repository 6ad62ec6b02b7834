package concord.cli.log;

import java.util.logging.LogManager;

/// A log manager that ignores resets, whether from `logging.properties` or JVM shutdown.
///
/// The default manager removes all handlers at shutdown, while the server is still closing the
/// store, so those messages would be lost.
public final class SteadyLogManager extends LogManager {

    /// Called by `java.util.logging`.
    public SteadyLogManager() {}

    @Override
    public void readConfiguration() {}

    @Override
    public void reset() {}
}
