package concord.etcd;

import concord.core.Concord;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.spi.EndpointProvider;
import java.util.List;

/// Provides the server for etcd's clients and its settings.
public final class EtcdEndpointProvider implements EndpointProvider {

    /// For the service loader.
    public EtcdEndpointProvider() {}

    @Override
    public List<Setting<?>> settings() {
        return EtcdSettings.ALL;
    }

    @Override
    public boolean isEnabled(Settings settings) {
        return settings.get(EtcdSettings.PORT).isPresent();
    }

    @Override
    public Endpoint start(Settings settings, Concord concord) {
        // A launcher need not ask isEnabled first.
        return isEnabled(settings) ? EtcdEndpoint.start(settings, concord) : new Disabled();
    }

    private record Disabled() implements Endpoint {
        @Override
        public String address() {
            return "off";
        }

        @Override
        public void close() {}
    }
}
