package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Store;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.ParameterValueMapper;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpointDiscoverer;
import org.springframework.context.ApplicationContext;

/// The actuator settings that make the members endpoint writable, and those that must not.
@Timeout(300)
class EndpointAccessTest {

    private static final String EXPOSED =
            "concord.in-memory=true spring.jmx.enabled=true"
                    + " management.endpoints.jmx.exposure.include=concord ";

    @RegisterExtension final Applications applications = new Applications();

    /// The operations that Spring would route web requests to.
    static List<WebOperation> webOperations(ApplicationContext context) {
        var access = new PropertiesEndpointAccessResolver(context.getEnvironment());
        var discoverer =
                new WebEndpointDiscoverer(
                        context,
                        ParameterValueMapper.NONE,
                        EndpointMediaTypes.DEFAULT,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(OperationFilter.byAccess(access)));
        return discoverer.getEndpoints().stream()
                .filter(it -> it.getRootPath().equals("concord"))
                .flatMap(it -> it.getOperations().stream())
                .toList();
    }

    private static void revokeOverWeb(ApplicationContext context, long token) {
        var call =
                new InvocationContext(
                        SecurityContext.NONE, Map.of("locks", "locks", "token", token));
        webOperations(context).stream()
                .filter(it -> it.getRequestPredicate().getPath().endsWith("{token}"))
                .forEach(it -> it.invoke(call));
    }

    private static void revokeOverJmx(ApplicationContext context, long token) throws JMException {
        MBeanServer server = context.getBean(MBeanServer.class);
        var name = new ObjectName("org.springframework.boot:type=Endpoint,name=Concord");
        for (MBeanOperationInfo operation : server.getMBeanInfo(name).getOperations()) {
            if (operation.getName().equals("revoke")) {
                server.invoke(name, "revoke", new Object[] {"locks", token}, new String[0]);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, management.endpoint.concord.enabled=true",
        "false, management.endpoints.enabled-by-default=true",
        "false, management.endpoints.access.default=unrestricted",
        "false, management.endpoint.concord.access=read-only",
        "true, management.endpoint.concord.access=unrestricted",
        "false, management.endpoint.concord.access=unrestricted management.endpoints.access.max-permitted=read-only"
    })
    void onlyTheDocumentedPropertyAllowsAChange(boolean allowed, String properties)
            throws JMException {
        var context = applications.start(EXPOSED + properties);
        Store store = context.getBean(Store.class);

        revokeOverWeb(context, store.put("shedlock/web", "held").revision());
        revokeOverJmx(context, store.put("shedlock/jmx", "held").revision());

        assertEquals(
                List.of(allowed, allowed),
                List.of(store.get("shedlock/web").isEmpty(), store.get("shedlock/jmx").isEmpty()));
    }

    @Test
    void everyRefusalNamesTheProperty() {
        var context = applications.start(EXPOSED + "management.endpoint.concord.enabled=true");
        MembersEndpoint endpoint = context.getBean(MembersEndpoint.class);
        for (var answer :
                List.of(
                        endpoint.transfer("n1"),
                        endpoint.remove("n1"),
                        endpoint.revoke("locks", 1))) {
            assertEquals(403, answer.getStatus());
            assertTrue(String.valueOf(answer.getBody()).contains("concord.access=unrestricted"));
        }
    }
}
