package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.actuate.endpoint.jackson.EndpointJackson2ObjectMapper;

/// Actuator's mapper of Jackson 2.
@SuppressWarnings("removal")
@Tag("long")
class LazyActuatorMapperTest {

    @RegisterExtension final Applications applications = new Applications();

    @Test
    void itIsDeferredAndKeepsActuatorsSettings() throws IOException {
        var bean =
                applications
                        .start("concord.in-memory=true")
                        .getBean(EndpointJackson2ObjectMapper.class);
        assertEquals(LazyActuatorMapper.class, bean.getClass().getNestHost());
        assertSame(bean.get(), bean.get());
        assertEquals("\"1970-01-01T00:00:00Z\"", bean.get().writeValueAsString(Instant.EPOCH));
    }

    @Test
    void theApplicationCanStillTurnItOff() {
        var context =
                applications.start(
                        "concord.in-memory=true management.endpoints.jackson2.isolated-object-mapper=false");
        assertTrue(context.getBeansOfType(EndpointJackson2ObjectMapper.class).isEmpty());
    }
}
