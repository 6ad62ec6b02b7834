package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.ObjectStore;
import concord.core.Store;
import concord.core.Value;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/// What an application with hardly any properties is told.
class DefaultsTest {

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    static class SnakeCase {
        @Bean
        JsonMapper mapper() {
            return JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .build();
        }
    }

    record Order(int itemCount) {}

    @Test
    void aSecondContextOnOneDirectoryIsToldWhatToSet() {
        applications.start("concord.data.dir=" + directory);
        String said = applications.failure("concord.data.dir=" + directory);
        assertTrue(said.endsWith("set concord.in-memory=true"), said);
    }

    @Test
    void objectsAreWrittenByTheApplicationsMapper() {
        var context = applications.start("concord.in-memory=true", SnakeCase.class);
        ObjectStore objects = context.getBean(ObjectStore.class);
        objects.put("order", new Order(1));
        objects.update("order", Order.class, old -> new Order(old.orElseThrow().itemCount() + 1));

        assertEquals(
                Value.json("{\"item_count\":2}"),
                context.getBean(Store.class).get("order").orElseThrow().value());
        assertThrows(
                ConcordException.InvalidRequest.class, () -> objects.get("order", Integer.class));
    }
}
