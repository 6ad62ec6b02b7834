package concord.spring;

import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.Settings;
import concord.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/// Starts real applications with every auto-configuration, and closes them after each test.
final class Applications implements AfterEachCallback {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Everything {}

    private final List<ConfigurableApplicationContext> started = new CopyOnWriteArrayList<>();
    private final List<Concord> servers = new ArrayList<>();

    /// @param properties separated by spaces
    ConfigurableApplicationContext start(String properties, Class<?>... beans) {
        return start(properties, context -> {}, beans);
    }

    ConfigurableApplicationContext start(
            String properties, ApplicationContextInitializer<?> first, Class<?>... beans) {
        var context =
                new SpringApplicationBuilder(beans)
                        .sources(Everything.class)
                        .initializers(first)
                        .properties("spring.main.banner-mode=off", "spring.application.name=shop")
                        .web(WebApplicationType.NONE)
                        .registerShutdownHook(false)
                        .run(
                                Stream.of(properties.split(" ", -1))
                                        .map(it -> "--" + it)
                                        .toArray(String[]::new));
        started.add(context);
        return context;
    }

    /// Starts an instance that waits for others, and returns once it has set up Logback. All
    /// applications of a JVM share that, and two must not set it up at the same time.
    CompletableFuture<ConfigurableApplicationContext> begin(String properties, Class<?>... beans) {
        var logging = new CompletableFuture<Boolean>();
        var context =
                CompletableFuture.supplyAsync(
                        () -> start(properties, _ -> logging.complete(true), beans),
                        task -> new Thread(task).start());
        CompletableFuture.anyOf(logging, context).join();
        return context.orTimeout(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /// Returns the messages of the exception with which a start fails, and of its causes.
    String failure(String properties, Class<?>... beans) {
        Throwable thrown = assertThrows(RuntimeException.class, () -> start(properties, beans));
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .map(Throwable::getMessage)
                .collect(Collectors.joining("\n"));
    }

    /// Reads `/actuator/health/PATH` without naming its types, which differ in Spring Boot 3.
    static String health(ApplicationContext context, String path, String field) {
        return String.valueOf(
                new SpelExpressionParser()
                        .parseExpression("healthForPath('" + path + "')." + field)
                        .getValue(context.getBean("healthEndpoint")));
    }

    /// Opens a server, for [#client].
    Concord server() {
        return server(Settings.parse(Map.of("http.port", "0")));
    }

    Concord server(Settings settings) {
        servers.add(Concord.inMemory(settings));
        return servers.getLast();
    }

    /// Starts to serve, and returns the properties of a client. Its first call loads gRPC, which
    /// can outlast the default timeout.
    static String client(Concord server) {
        return "concord.client.timeout=1m concord.client.endpoints=" + server.serve().getFirst();
    }

    @Override
    public void afterEach(ExtensionContext test) {
        started.reversed().forEach(ConfigurableApplicationContext::close);
        servers.forEach(Concord::close);
    }
}
