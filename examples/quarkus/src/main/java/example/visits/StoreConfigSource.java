package example.visits;

import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.spi.ConfigSource;

/// Properties from the store. It is empty until the [Member] has opened, because the member's own
/// settings come from the other sources.
public class StoreConfigSource implements ConfigSource {

    private volatile Supplier<Map<String, String>> properties = Map::of;

    void follow(Supplier<Map<String, String>> live) {
        properties = live;
    }

    @Override
    public Set<String> getPropertyNames() {
        return properties.get().keySet();
    }

    @Override
    public String getValue(String name) {
        return properties.get().get(name);
    }

    @Override
    public String getName() {
        return "concord";
    }

    /// Above `application.properties`, below the environment.
    @Override
    public int getOrdinal() {
        return 275;
    }
}
