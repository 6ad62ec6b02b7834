package concord.spring;

import static org.springframework.boot.logging.LoggingSystem.ROOT_LOGGER_NAME;

import concord.core.recipe.ConfigValues.Named;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/// Lets the loggers follow `logging.level`. Spring set them before the import was read, and Spring
/// Cloud does not undo a level whose property is gone.
final class LogLevels {

    /// The level that each logger had before it was set here.
    private final Map<String, @Nullable LogLevel> originals = new HashMap<>();

    /// Reads the levels, and throws if one is invalid.
    static Map<String, LogLevel> of(Environment environment) {
        var levels = Bindable.mapOf(String.class, LogLevel.class);
        return Binder.get(environment).bind("logging.level", levels).orElseGet(Map::of);
    }

    /// Whether a key holds nothing but an invalid level, which is not worth a failed start.
    static boolean isInvalid(Named key) {
        String valid = "(?i)|trace|debug|info|warn|error|fatal|off|false|null|.*\\$\\{.*";
        return key.name().matches("logging[./]level[./].+")
                && !key.value().json().asText().strip().matches(valid);
    }

    void follow(ApplicationContext context, Set<String> changed) {
        LoggingSystem system = context.getBeanProvider(LoggingSystem.class).getIfAvailable();
        if (system == null || changed.stream().noneMatch(it -> it.startsWith("logging.level."))) {
            return;
        }
        originals.forEach(system::setLogLevel);
        originals.clear();
        of(context.getEnvironment())
                .forEach((name, level) -> {
                    String logger = name.equalsIgnoreCase("root") ? ROOT_LOGGER_NAME : name;
                    LoggerConfiguration old = system.getLoggerConfiguration(logger);
                    originals.put(logger, old == null ? null : old.getConfiguredLevel());
                    system.setLogLevel(logger, level);
                });
    }
}
