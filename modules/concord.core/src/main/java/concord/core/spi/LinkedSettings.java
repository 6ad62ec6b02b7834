package concord.core.spi;

import concord.core.Setting;
import concord.core.Settings;
import java.util.List;
import java.util.Optional;

/// Reads settings that other modules declare, by name, without depending on those modules.
public final class LinkedSettings {

    private final List<Setting<?>> known = Settings.known();
    private final Settings settings;

    /// Looks up the linked modules' services, so keep the instance for repeated reads.
    public LinkedSettings(Settings settings) {
        this.settings = settings;
    }

    /// The value, or empty if the declaring module is not linked.
    public <T> Optional<T> get(String name, Class<T> type) {
        return known.stream()
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .map(setting -> type.cast(settings.get(setting)));
    }
}
