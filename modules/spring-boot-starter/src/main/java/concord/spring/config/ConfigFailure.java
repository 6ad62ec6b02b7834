package concord.spring.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/// Lets the import explain a failed start. It precedes Spring's analyzers, which quote the value.
@Order(Ordered.HIGHEST_PRECEDENCE)
record ConfigFailure(Environment environment) implements FailureAnalyzer {

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        return environment instanceof ConfigurableEnvironment it
                        && it.getPropertySources().get(ConfigSource.NAME)
                                instanceof ConfigSource source
                ? source.host.analyzer().analyze(failure)
                : null;
    }
}
