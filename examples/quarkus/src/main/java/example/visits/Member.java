package example.visits;

import concord.core.Concord;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.Store;
import io.quarkus.runtime.Shutdown;
import io.quarkus.runtime.Startup;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.Config;

/// A bean that opens the member at startup and closes it at shutdown. Every setting is a property
/// under `concord`.
@Startup
class Member {

    private final Concord concord;

    Member(Config config) {
        Map<String, String> settings = new HashMap<>();
        for (Setting<?> setting : Settings.known()) {
            config.getOptionalValue("concord." + setting.name(), String.class)
                    .ifPresent(value -> settings.put(setting.name(), value));
        }
        this.concord = Concord.open(Settings.parse(settings));
    }

    Store store() {
        return concord.store();
    }

    @Shutdown
    void close() {
        concord.close();
    }
}
