package concord.telemetry.flight;

import concord.core.Setting;
import concord.core.Settings;
import concord.core.spi.Observer;
import concord.core.spi.ObserverProvider;
import java.util.List;

/// Provides Java Flight Recorder events, which cost nothing unless a recording is running.
public final class FlightProvider implements ObserverProvider {

    /// Called by the service loader.
    public FlightProvider() {}

    @Override
    public List<Setting<?>> settings() {
        return List.of();
    }

    @Override
    public Observer open(Settings settings) {
        return new FlightObserver();
    }
}
