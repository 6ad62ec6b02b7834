package concord.cli.config;

import concord.core.Settings;
import concord.core.spi.EngineProvider;
import java.util.ServiceLoader;

/// The settings of a member that is not opened, with the name and address that it would choose.
public final class OwnSettings {

    private OwnSettings() {}

    /// Returns them.
    ///
    /// @throws concord.core.ConcordException.OpenFailed if the member would not start with these
    public static Settings of(Settings given) {
        return ServiceLoader.load(EngineProvider.class)
                .findFirst()
                .map(engine -> engine.complete(given))
                .orElse(given);
    }
}
