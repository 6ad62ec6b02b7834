package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.client.Client;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/// An application that asks for servers gets them or fails. It never gets a store of its own.
class ClientModeTest {

    /// In memory, so that a member that starts by mistake leaves no files.
    private final ApplicationContextRunner application =
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(
                                    ClientAutoConfiguration.class, MemberAutoConfiguration.class))
                    .withPropertyValues("concord.in-memory=true");

    private ApplicationContextRunner withVariables(Map<String, Object> variables) {
        var source = new SystemEnvironmentPropertySource("systemEnvironment", variables);
        return application.withInitializer(
                context -> context.getEnvironment().getPropertySources().addFirst(source));
    }

    private static void assertRefused(String reason, ApplicationContextRunner application) {
        application.run(context -> {
            Throwable failure = requireNonNull(context.getStartupFailure(), "it started");
            String said = NestedExceptionUtils.getMostSpecificCause(failure).toString();
            assertTrue(said.contains(reason), said);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "concord.client.endpoints=URL,URL",
                "concord.client.endpoints[0]=URL concord.client.endpoints[1]=URL"
            })
    void endpointsAreTextOrAList(String properties) {
        try (Concord server = Concord.inMemory(Settings.parse(Map.of("http.port", "0")))) {
            application
                    .withPropertyValues(
                            properties.replace("URL", server.serve().getFirst()).split(" ", -1))
                    .withPropertyValues("concord.client.timeout=1m")
                    .run(context -> context.getBean(Store.class).put("a", Value.of(1)));

            assertEquals(Optional.of(1), server.store().get("a", Integer.class));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "concord.client.endpoint=URL, [concord.client.endpoint] were left unbound",
        "concord.client.endpoints=URL concord.client.tokn=x, [concord.client.tokn] were left unbound",
        "concord.client=URL, concord.client.endpoints is not set",
        "concord.client.token=x, concord.client.endpoints is not set",
        "concord.client.endpoints=, concord.client.endpoints is not set",
        "concord.client.endpoints=URL concord.client.key=key.pem, must be set together"
    })
    void aPropertyThatWouldHaveNoEffectStopsTheStart(String properties, String reason) {
        assertRefused(
                reason,
                application.withPropertyValues(
                        properties.replace("URL", "http://127.0.0.1:1").split(" ", -1)));
    }

    @Test
    void variablesCountToo() {
        withVariables(Map.of("CONCORD_CLIENT_ENDPOINTS", "http://127.0.0.1:1"))
                .run(context -> assertTrue(context.containsBean("concordClient")));
        assertRefused(
                "concord.client.endpoints is not set",
                withVariables(Map.of("CONCORD_CLIENT_ENDPOINT", "http://127.0.0.1:1")));
    }

    @Test
    void theLinksOfAKubernetesServiceDoNot() {
        withVariables(
                        Map.of(
                                "CONCORD_CLIENT_SERVICE_HOST", "127.0.0.1",
                                "CONCORD_CLIENT_PORT", "tcp://127.0.0.1:1",
                                "CONCORD_CLIENT_PORT_1_TCP_PROTO", "tcp"))
                .run(context -> assertFalse(context.containsBean("concordClient")));
    }

    /// The application may have its own versions of gRPC and protobuf.
    @Test
    void theClientHasItsOwnLibraries() {
        assertNotNull(
                Client.class.getResource("lib/io/grpc/Channel.class"),
                "the starter must depend on concord-client-all");
    }
}
