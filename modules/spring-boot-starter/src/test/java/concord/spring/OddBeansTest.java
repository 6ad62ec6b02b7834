package concord.spring;

import static concord.spring.InForceTest.EMBEDDED;
import static concord.spring.InForceTest.put;
import static concord.spring.InForceTest.waiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Store;
import concord.spring.config.ConfigFollower;
import concord.testkit.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;

/// Beans whose declarations do not show how Spring binds them.
@Timeout(300)
@Tag("long")
class OddBeansTest {

    @RegisterExtension final Applications applications = new Applications();

    /// Deletes a key, and waits until the instance has judged that.
    private static void delete(ApplicationContext context, String name) {
        Store store = context.getBean(Store.class);
        InForceTest.awaitVerdict(store, store.delete("config/shop/" + name).revision());
    }

    public static class Base<T> {
        @Nullable T size;

        public void setSize(T size) {
            this.size = size;
        }

        public @Nullable T getSize() {
            return size;
        }
    }

    @ConfigurationProperties("odd")
    public static class Odd extends Base<Integer> implements InitializingBean {
        int timeout = 5_000;
        @Nullable String name;
        Optional<Integer> limit = Optional.empty();
        Integer port = 80;
        int initializations;

        public void setTimeout(int seconds) {
            timeout = seconds * 1_000;
        }

        public void setName(String name) {
            this.name = name.trim();
        }

        public void setLimit(Optional<Integer> limit) {
            this.limit = limit;
        }

        public void setPort(Integer port) {
            this.port = port;
        }

        @Override
        public void afterPropertiesSet() {
            initializations++;
        }
    }

    @Test
    void aSetterThatChangesOrRejectsTheDefaultDoesNotSpoilIt() {
        var context = applications.start(EMBEDDED, Odd.class);
        for (String name : List.of("odd.timeout", "odd.name", "odd.size", "odd.limit")) {
            put(context, name, 7);
            delete(context, name);
        }

        Odd odd = context.getBean(Odd.class);
        assertEquals(5_000, odd.timeout);
        assertNull(odd.name);
        assertNull(odd.size);
        assertEquals(Optional.empty(), odd.limit);
        assertEquals(Set.of("config/shop/odd.timeout", "config/shop/odd.name"), waiting(context));
    }

    @Test
    void anEmptyValueThatBindsNothingCountsAsDeleted() {
        var context = applications.start(EMBEDDED + " odd.size=${size:}", Odd.class);
        put(context, "odd.port", 7);
        put(context, "odd.port", "");
        put(context, "size", 7);
        delete(context, "size");

        assertEquals(80, context.getBean(Odd.class).port);
        assertNull(context.getBean(Odd.class).size);
    }

    @Test
    void aBeanIsLeftAloneIfAPropertyOnlySharesItsPrefix() {
        var context = applications.start(EMBEDDED, Odd.class);
        put(context, "odd.mail.host", "a");
        put(context, "odd.port", 7);
        put(context, "odd.mail.host", "b");

        assertEquals(2, context.getBean(Odd.class).initializations);
    }

    static class Containers {
        @Bean
        @ConfigurationProperties("rates")
        Map<String, Integer> rates() {
            return new HashMap<>();
        }
    }

    @Test
    void whatABeanThatIsAMapKeepsIsReported() {
        var context = applications.start(EMBEDDED, Containers.class);
        put(context, "rates.a", 7);
        assertEquals(Map.of("a", 7), context.getBean("rates"));
        delete(context, "rates.a");

        assertEquals(Set.of("config/shop/rates.a"), waiting(context));
    }

    static class Late {
        @Bean
        @Lazy
        Shapes.Filter filter() {
            return new Shapes.Filter();
        }
    }

    @Test
    void aLazyBeanFollowsAfterItsFirstCreationHasFailed() {
        var context = applications.start(EMBEDDED, Late.class);
        put(context, "filter.regex", "(");
        assertThrows(BeanCreationException.class, () -> context.getBean("filter"));
        put(context, "filter.regex", "b");
        Shapes.Filter filter = context.getBean(Shapes.Filter.class);
        put(context, "filter.regex", "c");

        assertEquals("cc", filter.get());
        assertEquals(Set.of(), waiting(context));
    }

    static class Maker implements FactoryBean<StringBuilder> {
        @Value("${made:1}")
        int made;

        @Override
        public StringBuilder getObject() {
            return new StringBuilder(made);
        }

        @Override
        public Class<?> getObjectType() {
            return StringBuilder.class;
        }
    }

    static class Undeclared {
        @Value("${hidden:1}")
        int hidden;
    }

    static class Hidden {
        @Bean
        Object hidden() {
            return new Undeclared();
        }
    }

    @Test
    void thePlaceholdersOfAFactoryOrOfAnUndeclaredClassAreChecked() {
        var context = applications.start(EMBEDDED, Hidden.class, Maker.class);
        put(context, "hidden", "x");
        put(context, "made", "x");

        ConfigFollower follower = context.getBean(ConfigFollower.class);
        Await.until("both are refused", () -> follower.refused().size() == 2);
    }

    static class OwnFile {
        @Bean
        static PropertySourcesPlaceholderConfigurer placeholders() {
            var file = new Properties();
            file.put("page", "/a");
            var placeholders = new PropertySourcesPlaceholderConfigurer();
            placeholders.setProperties(file);
            return placeholders;
        }

        @Bean
        String address(@Value("${host}${page}") String address) {
            return address;
        }
    }

    @Test
    void aPlaceholderFromOutsideTheEnvironmentFailsNoStart() {
        var server = applications.server();
        server.store().put("config/shop/host", "h");

        var context =
                applications.start(
                        Applications.client(server) + " spring.config.import=concord:",
                        OwnFile.class);

        assertEquals("h/a", context.getBean("address"));
    }

    @EnableConfigurationProperties(Odd.class)
    static class Converting {
        @Bean
        @ConfigurationPropertiesBinding
        RefusedConfigTest.Prices prices() {
            return new RefusedConfigTest.Prices();
        }
    }

    @Test
    void aConverterOfTheFirstBeanRefusesNothingAtTheStart() {
        var server = applications.server();
        String[] arguments = {
            "--concord.client.endpoints=" + server.serve().getFirst(),
            "--concord.client.timeout=1m",
            "--spring.config.import=concord:",
            "--spring.main.web-application-type=none"
        };
        SpringApplication.run(Converting.class, arguments).close();
        server.store().put("config/application/odd.port", "7");

        try (var context = SpringApplication.run(Converting.class, arguments)) {
            assertEquals(Map.of(), context.getBean(ConfigFollower.class).refused());
            assertEquals(7, context.getBean(Odd.class).port);
        }
    }

    @ConfigurationProperties(prefix = "strict", ignoreUnknownFields = false)
    public static class Strict extends Base<Integer> {}

    @Test
    void aBeanThatAllowsNoUnknownPropertyRefusesOne() {
        var context = applications.start(EMBEDDED, Strict.class);
        put(context, "strict.sise", 1);
        put(context, "strict.size", 2);

        assertEquals(
                Set.of("config/shop/strict.sise"),
                context.getBean(ConfigFollower.class).refused().keySet());
        assertEquals(2, context.getBean(Strict.class).size);
    }
}
