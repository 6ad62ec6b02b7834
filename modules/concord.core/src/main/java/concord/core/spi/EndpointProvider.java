package concord.core.spi;

import concord.core.Concord;
import concord.core.Setting;
import concord.core.Settings;
import java.util.List;

/// A service provider for a server that exposes a store to other processes. The launcher starts all
/// linked providers.
public interface EndpointProvider {

    /// Returns the settings that the server defines.
    List<Setting<?>> settings();

    /// Starts the server. The launcher remains responsible for closing the store.
    ///
    /// @throws concord.core.ConcordException.OpenFailed if the server cannot listen
    Endpoint start(Settings settings, Concord concord);

    /// A running server.
    interface Endpoint extends AutoCloseable {

        /// Returns the listen address for display, such as `http://127.0.0.1:4000`.
        String address();

        /// Stops accepting requests, completes those in progress and shuts down.
        @Override
        void close();
    }
}
