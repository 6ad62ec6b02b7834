package example.visits;

import concord.core.Concord;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.Store;
import concord.core.recipe.ConfigValues;
import concord.core.recipe.LiveConfig;
import io.quarkus.runtime.Shutdown;
import io.quarkus.runtime.Startup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

/// A bean that opens the member at startup and closes it at shutdown. Every setting is a property
/// under `concord`. The keys under `config/` become properties.
@Startup
class Member {

    private final Concord concord;
    private final LiveConfig<Map<String, String>> properties;

    Member(Config config) {
        Map<String, String> settings = new HashMap<>();
        for (Setting<?> setting : Settings.known()) {
            config.getOptionalValue("concord." + setting.name(), String.class)
                    .ifPresent(value -> settings.put(setting.name(), value));
        }
        this.concord = Concord.open(Settings.parse(settings));
        this.properties = LiveConfig.follow(store(), ConfigValues::properties, List.of("config/"));
        for (ConfigSource source : config.getConfigSources()) {
            if (source instanceof StoreConfigSource ours) {
                ours.follow(properties);
            }
        }
    }

    Store store() {
        return concord.store();
    }

    @Shutdown
    void close() {
        properties.close();
        concord.close();
    }
}
