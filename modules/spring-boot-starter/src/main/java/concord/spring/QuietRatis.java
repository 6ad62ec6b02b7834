package concord.spring;

import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/// Sets the default log level of Ratis to WARN, so that it stays quiet in an application that logs
/// at DEBUG. The application can override it.
public final class QuietRatis implements EnvironmentPostProcessor {

    static final String LEVEL = "logging.level.org.apache.ratis";

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        if (!environment.containsProperty(LEVEL)) {
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource("concord", Map.of(LEVEL, "WARN")));
        }
    }
}
