package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.Quorum;
import concord.core.Role;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/// Readiness, and the endpoint for members.
class ActuatorTest {

    private final ApplicationContextRunner application =
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(
                                    MemberAutoConfiguration.class,
                                    ReadinessAutoConfiguration.class,
                                    EndpointAutoConfiguration.class,
                                    ApplicationAvailabilityAutoConfiguration.class,
                                    AvailabilityProbesAutoConfiguration.class))
                    .withPropertyValues("concord.in-memory=true");

    private final ApplicationContextRunner exposed =
            application.withPropertyValues("management.endpoints.web.exposure.include=*");

    private static String readiness(ApplicationContext context) {
        var indicator = context.getBean("readinessStateHealthIndicator", HealthIndicator.class);
        return requireNonNull(indicator.health()).getStatus().getCode();
    }

    @ParameterizedTest
    @CsvSource({"other=true, OUT_OF_SERVICE", "concord.readiness=false, UP"})
    void readinessNeedsTheApplicationAndItsMember(String property, String withoutMember) {
        application
                .withPropertyValues(property)
                .run(context -> {
                    AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
                    assertEquals("OUT_OF_SERVICE", readiness(context));
                    AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
                    assertEquals("UP", readiness(context));
                    context.getBean(Concord.class).close();
                    assertEquals(withoutMember, readiness(context));
                });
    }

    /// The requests that Spring would route to the endpoint.
    private static List<String> routes(ApplicationContext context) {
        return EndpointAccessTest.webOperations(context).stream()
                .map(it ->
                        it.getRequestPredicate().getHttpMethod()
                                + " "
                                + it.getRequestPredicate().getPath())
                .sorted()
                .toList();
    }

    @Test
    void theEndpointIsHiddenThenReadOnlyThenWritable() {
        application.run(context -> assertFalse(context.containsBean("concordEndpoint")));
        exposed.run(context -> assertEquals(List.of("GET concord"), routes(context)));
        exposed.withPropertyValues("management.endpoint.concord.access=UNRESTRICTED")
                .run(context ->
                        assertEquals(
                                List.of(
                                        "DELETE concord/{id}",
                                        "DELETE concord/{locks}/{token}",
                                        "GET concord",
                                        "POST concord"),
                                routes(context)));
    }

    @Test
    void theEndpointListsMembersAndRefusesAnUnknownOne() {
        var writable =
                exposed.withPropertyValues("management.endpoint.concord.access=UNRESTRICTED");
        writable.run(context -> {
            MembersEndpoint endpoint = context.getBean(MembersEndpoint.class);
            assertEquals(
                    List.of(Map.of("id", "n1", "address", "", "role", "leader", "lagEntries", 0L)),
                    endpoint.members().get("members"));
            assertThrows(InvalidEndpointRequestException.class, () -> endpoint.remove("n2"));
            assertThrows(InvalidEndpointRequestException.class, () -> endpoint.transfer("n2"));
        });
    }

    @Test
    void aLostMajorityIsShownWithoutALeader() {
        var status =
                new concord.core.Status(
                        "c",
                        Role.LEARNER,
                        Optional.empty(),
                        1,
                        1,
                        1,
                        false,
                        Optional.of("lost"),
                        1,
                        0,
                        0);
        var decision = new Quorum.Decision(Instant.EPOCH, "c joins");
        var quorum =
                new Quorum(List.of("a", "b"), List.of("c"), List.of("b"), true, List.of(decision));

        Map<String, Object> details = ClusterView.details(status, Optional.of(quorum));

        assertEquals(List.of("c"), details.get("learners"));
        assertEquals(List.of("b"), details.get("missing"));
        assertEquals(-1, details.get("tolerance"));
        assertEquals(
                Map.of("time", "1970-01-01T00:00:00Z", "reason", "c joins"),
                details.get("lastDecision"));
    }
}
