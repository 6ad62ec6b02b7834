package concord.core.spi;

import concord.core.Setting;
import concord.core.Settings;
import java.util.List;

/// A service provider that creates an [Observer] for each member. Metrics, tracing and auditing
/// plug in here.
public interface ObserverProvider {

    /// Returns the settings that the observer defines.
    List<Setting<?>> settings();

    /// Creates the observer for a member.
    Observer open(Settings settings);
}
