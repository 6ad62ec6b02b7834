package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.springframework.core.NestedExceptionUtils.getMostSpecificCause;

import concord.core.Concord;
import concord.spring.config.ConfigFollower;
import concord.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

/// A stored property is never evaluated as an expression.
@Timeout(300)
public class StoredTextTest {

    private static final AtomicInteger CALLS = new AtomicInteger();
    private static final String CODE = "T(concord.spring.StoredTextTest).call()";
    private static final String EXPRESSION = "#{" + CODE + "}";

    @RegisterExtension final Applications applications = new Applications();
    private final Concord server = applications.server();
    private final String client = Applications.client(server) + " spring.config.import=concord:";

    /// What a stored expression would call.
    public static int call() {
        return CALLS.incrementAndGet();
    }

    @BeforeEach
    void reset() {
        CALLS.set(0);
    }

    @AfterEach
    void nothingWasEvaluated() {
        assertEquals(0, CALLS.get());
    }

    private void put(String name, String value) {
        server.store().put("config/shop/" + name, value);
    }

    private static String resolve(ConfigurableApplicationContext context, String text) {
        return String.valueOf(
                new EmbeddedValueResolver(context.getBeanFactory()).resolveStringValue(text));
    }

    @ConfigurationProperties("db")
    record Database(String password) {}

    static class Live {
        @Value("${greeting:}")
        private String greeting = "";

        @Value("#{${seconds:1} * 1000}")
        private int millis;

        String seen() {
            return greeting + " " + millis;
        }
    }

    @EnableConfigurationProperties(Database.class)
    static class Beans {
        @Bean
        @RefreshScope
        Live live() {
            return new Live();
        }
    }

    @Test
    void textStaysTextHoweverItIsAssembled() {
        put("plain", EXPRESSION);
        put("hash", "#");
        put("rest", "{" + CODE + "}");
        put("joined", "${hash}${rest}");
        put("defaulted", "${absent:#}{" + CODE + "}");
        put("name", "plain");
        put("quoted", "' + " + CODE + " + '");
        put("open", "pa#{ss");
        put("escaped", "#{x} \\${plain}");
        put("db.password", "pa#{ss");
        var context = applications.start(client + " local=${plain} own=#{6*7}", Beans.class);

        for (String text :
                List.of(
                        "${plain}",
                        "${hash}${rest}",
                        "#${rest}",
                        "${joined}",
                        "${defaulted}",
                        "${local}",
                        "${${name}}",
                        "${absent:${plain}}",
                        "#{'${plain}'}")) {
            assertEquals(EXPRESSION, resolve(context, text), text);
        }
        assertEquals("' + " + CODE + " + '", resolve(context, "#{'${quoted}'}"));
        assertEquals("42 pa#{ss 42", resolve(context, "${own} ${open} #{6 * 7}"));
        assertEquals("#{x} ${plain}", resolve(context, "${escaped}"));
        assertEquals("pa#{ss", context.getBean(Database.class).password());
        assertEquals(EXPRESSION, context.getEnvironment().getProperty("local"));
    }

    @Test
    void anyTextComesOutAsItWasStored() {
        long seed = Long.getLong("seed", new Random().nextLong());
        System.out.println("seed " + seed);
        var random = new Random(seed);
        List<String> parts = List.of("#", "{", "}", "'", "\"", "(", ")", "+", "a", "[", CODE);
        var texts = new String[300];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = "";
            for (int left = 1 + random.nextInt(8); left > 0; left--) {
                texts[i] += parts.get(random.nextInt(parts.size()));
            }
            put("t" + i, texts[i]);
        }
        var context = applications.start(client);
        for (int i = 1; i < texts.length; i++) {
            String both = "${t%d}${t%d}".formatted(i - 1, i);
            for (String text : List.of(both, "#{'" + both + "'}", "#{\"" + both + "\"}")) {
                assertEquals(texts[i - 1] + texts[i], resolve(context, text), text);
            }
        }
    }

    @Test
    void anExpressionOfTheApplicationTakesOnlyConstants() {
        Map.of("n", "-2", "list", "a.b", "dot", ".", "map", "{a: 1, 'b': {2, 3}}", "ids", "1, 2")
                .forEach(this::put);
        List<String> bad =
                List.of(CODE, "{a: " + CODE + "}", "1} #{" + CODE, "systemProperties", "@live");
        bad.forEach(it -> put("bad" + bad.indexOf(it), it));
        var context = applications.start(client);

        assertEquals("-4", resolve(context, "#{${n} * 2}"));
        assertEquals("a-b", resolve(context, "#{'${list}'.replace('${dot}', '-')}"));
        assertEquals("{a=1, b=[2, 3]}", resolve(context, "#{${map}}"));
        assertEquals("[1, 2]", resolve(context, "#{{${ids}}}"));
        assertEquals("2", resolve(context, "#{T(Math).abs(${n})}"));
        assertEquals("true", resolve(context, "#{${n} < ${random.int(1000000)}}"));
        for (int i = 0; i < bad.size(); i++) {
            String text = "#{${bad" + i + "}}";
            String said = assertThrows(RuntimeException.class, () -> resolve(context, text)) + "";
            assertTrue(said.contains("config/shop/bad" + i), said);
            assertFalse(said.contains(bad.get(i)), said);
        }
    }

    @Test
    @Tag("long")
    void aRunningInstanceKeepsTextAndRefusesCodeAndSoDoesTheNextStart() {
        put("db.password", "x");
        var context = applications.start(client, Beans.class);
        Live live = context.getBean(Live.class);

        put("seconds", CODE);
        put("greeting", EXPRESSION);

        Await.until("the greeting", () -> live.seen().equals(EXPRESSION + " 1000"));
        var follower = context.getBean(ConfigFollower.class);
        Await.until("the refusal", () -> follower.refused().containsKey("config/shop/seconds"));
        assertFalse(follower.refused().toString().contains(CODE));
        Live next = applications.start(client, Beans.class).getBean(Live.class);
        assertEquals(EXPRESSION + " 1000", next.seen());
    }

    static class Conditional {
        @Bean
        @ConditionalOnExpression("${on:true} and '${mode:}'.equals('equal parts, (fast)')")
        String feature() {
            return "";
        }
    }

    @Test
    @Tag("long")
    void aConditionTakesConstantsAndTextButNoCode() {
        put("on", "true");
        put("mode", "equal parts, (fast)");
        assertTrue(applications.start(client, Conditional.class).containsBean("feature"));

        put("mode", "' + " + CODE + " + '");
        assertRefused("mode", applications.failure(client, Conditional.class));
        put("mode", "slow");
        put("on", CODE + " > 0");
        assertRefused("on", applications.failure(client, Conditional.class));
    }

    private static void assertRefused(String name, String said) {
        assertTrue(said.contains("the value of config/shop/" + name + " as an expression"), said);
        assertFalse(said.contains(CODE), said);
    }

    @Test
    @Tag("long")
    void aBeanDefinitionGetsNoCode() {
        put("text", EXPRESSION);
        ApplicationContextInitializer<GenericApplicationContext> define =
                it ->
                        it.registerBeanDefinition(
                                "defined",
                                BeanDefinitionBuilder.rootBeanDefinition(Database.class)
                                        .addConstructorArgValue("${text}")
                                        .getBeanDefinition());
        var failure =
                assertThrows(RuntimeException.class, () -> applications.start(client, define));
        assertRefused("text", getMostSpecificCause(failure).toString());
    }

    @Test
    @Tag("long")
    void aChildContextGetsNoCode() {
        put("greeting", EXPRESSION);
        try (var child = new AnnotationConfigApplicationContext()) {
            child.setParent(applications.start(client));
            child.register(Live.class);
            var failure = assertThrows(RuntimeException.class, child::refresh);
            assertRefused("greeting", getMostSpecificCause(failure).toString());
        }
    }

    @Test
    @Tag("long")
    void placeholdersWorkWithoutAutoConfiguration() {
        put("greeting", EXPRESSION);
        try (var context =
                new SpringApplicationBuilder(Live.class)
                        .web(WebApplicationType.NONE)
                        .properties("spring.application.name=shop", "seconds=2")
                        .properties(client.split(" ", -1))
                        .run()) {
            assertEquals(EXPRESSION + " 2000", context.getBean(Live.class).seen());
        }
    }

    @Test
    void theStoreSetsNoSecurityOfConcordAndNamesNoCodeToLoad() {
        List<String> names =
                List.of(
                        "concord.cache.allowed-classes",
                        "management.endpoint.concord.access",
                        "spring.config.additional-location",
                        "spring.main.sources",
                        "logging.config",
                        "context.initializer.classes");
        names.forEach(it -> put(it, "unrestricted"));
        var environment = applications.start(client).getEnvironment();
        names.forEach(it -> assertNull(environment.getProperty(it), it));
    }
}
