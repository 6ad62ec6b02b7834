package concord.cli.log;

import concord.core.Setting;
import concord.core.Settings;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.ObserverProvider;
import java.util.List;

/// Provides the settings `log.level` and `log.format`.
///
/// Core logs member events itself; this observer only passes the member's name and the Raft term to
/// the log.
public final class LogProvider implements ObserverProvider {

    static final String OWN_LOGGER = "concord";

    /// `log.level`: the verbosity.
    public static final Setting<LogLevel> LEVEL =
            Setting.choice(
                    "log.level",
                    LogLevel.INFO,
                    "Log level. Bundled libraries are one level less verbose;"
                            + " routine Raft warnings need debug.");

    /// `log.format`: text or JSON.
    public static final Setting<LogFormat> FORMAT =
            Setting.choice(
                    "log.format",
                    LogFormat.TEXT,
                    "Log format: plain text, or one JSON object per line.");

    /// Called by the service loader.
    public LogProvider() {}

    @Override
    public List<Setting<?>> settings() {
        return List.of(LEVEL, FORMAT);
    }

    @Override
    public Observer open(Settings settings) {
        if (settings.isSet(Settings.NODE_ID)) { // not for the scratch store of the warm-up
            Log.node(settings.get(Settings.NODE_ID));
        }
        return event -> {
            if (event instanceof Event.LeaderChanged change) {
                Log.term(change.term());
            }
        };
    }
}
