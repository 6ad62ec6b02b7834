package concord.spring;

import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/// Starts real applications with every auto-configuration, and closes them after each test.
final class Applications implements AfterEachCallback {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Everything {}

    private final List<ConfigurableApplicationContext> started = new ArrayList<>();
    private final List<Concord> servers = new ArrayList<>();

    /// @param properties separated by spaces
    ConfigurableApplicationContext start(String properties, Class<?>... beans) {
        var context =
                new SpringApplicationBuilder(beans)
                        .sources(Everything.class)
                        .properties("spring.main.banner-mode=off", "spring.application.name=shop")
                        .registerShutdownHook(false)
                        .run(
                                Stream.of(properties.split(" ", -1))
                                        .map(it -> "--" + it)
                                        .toArray(String[]::new));
        started.add(context);
        return context;
    }

    /// Returns the messages of the exception with which a start fails, and of its causes.
    String failure(String properties, Class<?>... beans) {
        Throwable thrown = assertThrows(RuntimeException.class, () -> start(properties, beans));
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .map(Throwable::getMessage)
                .collect(Collectors.joining("\n"));
    }

    /// Opens a server, for [#client].
    Concord server() {
        servers.add(Concord.inMemory(Settings.parse(Map.of("http.port", "0"))));
        return servers.getLast();
    }

    /// Starts to serve, and returns the property of a client.
    static String client(Concord server) {
        return "concord.client.endpoints=" + server.serve().getFirst();
    }

    @Override
    public void afterEach(ExtensionContext test) {
        started.reversed().forEach(ConfigurableApplicationContext::close);
        servers.forEach(Concord::close);
    }
}
