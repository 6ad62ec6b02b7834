package concord.console;

import concord.core.Settings;
import java.util.Optional;

/// Reads settings that other modules declare, by name, without depending on those modules.
///
/// @param settings the member's settings
record LinkedSettings(Settings settings) {

    /// The value, or empty if the declaring module is not linked.
    <T> Optional<T> get(String name, Class<T> type) {
        return Settings.known().stream()
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .map(setting -> type.cast(settings.get(setting)));
    }
}
