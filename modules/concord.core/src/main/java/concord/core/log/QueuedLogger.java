package concord.core.log;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/// A logger that writes through the [LogQueue]. Its parameters are formatted later, so they must
/// not change.
public final class QueuedLogger implements System.Logger {

    private final System.Logger target;

    private QueuedLogger(System.Logger target) {
        this.target = target;
    }

    /// Takes the place of [System#getLogger(String)].
    public static System.Logger named(String name) {
        return new QueuedLogger(System.getLogger(name));
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return target.isLoggable(level);
    }

    @Override
    public void log(
            Level level,
            @Nullable ResourceBundle bundle,
            @Nullable String message,
            @Nullable Throwable thrown) {
        if (isLoggable(level)) {
            LogQueue.shared().add(() -> target.log(level, bundle, message, thrown));
        }
    }

    @Override
    public void log(
            Level level,
            @Nullable ResourceBundle bundle,
            @Nullable String format,
            @Nullable Object @Nullable ... parameters) {
        if (isLoggable(level)) {
            LogQueue.shared().add(() -> target.log(level, bundle, format, parameters));
        }
    }
}
