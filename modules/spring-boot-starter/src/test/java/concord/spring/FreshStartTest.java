package concord.spring;

import static concord.spring.FreshStartTest.Promise.EITHER;
import static concord.spring.FreshStartTest.Promise.FOLLOWS;
import static concord.spring.FreshStartTest.Promise.WAITS;
import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Concord;
import concord.core.Delete;
import concord.core.Entry;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Txn;
import concord.core.Value;
import concord.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/// After any change in the store, each bean equals that of a fresh start on the accepted values, or
/// it is untouched and its keys are reported. `-Dseeds=1000` runs longer, and `-Dseed=N` begins
/// there.
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class FreshStartTest {

    private static final int STEPS = 8;
    private static final TextEncryptor CIPHER = new EncryptorFactory().create("key");

    /// What the manual promises of a reader. One that a second binding spoils may still take a
    /// first value.
    enum Promise {
        FOLLOWS,
        WAITS,
        EITHER
    }

    /// @param row the text of its row in the manual
    /// @param reads a pattern for the properties that concern it
    record Reader(String row, Promise promise, String bean, String reads) {}

    private static final String SETTERS = "`@ConfigurationProperties` beans with setters";
    private static final String AT_CREATION =
            "records, `@Value`, `@Scheduled`, conditions, and all else that reads when it is created";
    private static final List<Reader> READERS =
            List.of(
                    new Reader("the `Environment`", FOLLOWS, "lookup", "greeting|nested|password"),
                    new Reader("`@RefreshScope` beans", FOLLOWS, "sale", "sale.*"),
                    new Reader(
                            "`@RefreshScope` beans",
                            FOLLOWS,
                            "price",
                            "sale.*|filter.*|cents|password"),
                    new Reader(SETTERS, FOLLOWS, "plain", "plain.*|greeting|nested|port"),
                    new Reader(SETTERS, FOLLOWS, "mail", "mail.*"),
                    new Reader(SETTERS, FOLLOWS, "filter", "filter.*"),
                    new Reader(SETTERS, FOLLOWS, "route", "range.route.*|filter.*"),
                    new Reader(SETTERS, FOLLOWS, "preset", "preset.*"),
                    new Reader(SETTERS, FOLLOWS, "pool", "pool.*"),
                    new Reader(
                            "beans that keep one of these, and ask it at each use",
                            FOLLOWS,
                            "holder",
                            "filter.*"),
                    new Reader("beans that only copy from one of these", WAITS, "copier", "mail.*"),
                    new Reader(
                            "beans with setters that a second binding would spoil",
                            EITHER,
                            "hosts",
                            "hosts.*"),
                    new Reader(
                            "connection pools and other `AutoCloseable` beans",
                            WAITS,
                            "db",
                            "db.*"),
                    new Reader(
                            AT_CREATION,
                            WAITS,
                            "range-" + Shapes.Range.class.getName(),
                            "range.min"),
                    new Reader(AT_CREATION, WAITS, "value", "port|zone"),
                    new Reader(AT_CREATION, WAITS, "job", "cron"),
                    new Reader(AT_CREATION, WAITS, "extra", "extra"));

    /// Values are separated by `|`. One with a leading `!` is bad, and with `!!` only a running
    /// instance can tell.
    private static final Map<String, String> VALUES =
            new TreeMap<>(
                    Map.ofEntries(
                            entry("greeting", "hi|hello|${nested:hey}"),
                            entry("nested", "1|2"),
                            entry("unrelated", "1|2"),
                            entry(
                                    "password",
                                    "plain|{cipher}"
                                            + CIPHER.encrypt("rotated")
                                            + "|!{cipher}garbage"),
                            entry("plain.routes.home", "2,3|4|!x"),
                            entry("plain.routes.far", "5|${port:6}"),
                            entry("plain.retry.pauses", "1s,2s|3m||!soon"),
                            entry("mail.rate", "7|8|!500|!many"),
                            entry("filter.regex", "b+|c?|!!("),
                            entry("pool.maximum-pool-size", "4|64|!0"),
                            entry("pool.jdbcUrl", "jdbc:one|jdbc:two"),
                            entry("pool.data-source-properties.ssl", "true|false"),
                            entry("db.maximum-pool-size", "4|8|!0|!many"),
                            entry("hosts.names", "a|b,c"),
                            entry("range.route.pauses", "2s|3s,4s"),
                            entry("preset.pauses", "5s|6s,7s"),
                            entry("range.min", "2|3|!-1"),
                            entry("port", "81|82|!http"),
                            entry("zone", "UTC|CET"),
                            entry("extra", "true|false"),
                            entry("cron", "0 0 1 1 1 *|0 0 2 1 1 *|!daily"),
                            entry("sale.percent", "10|20|!half"),
                            entry("cents", "2|3|!!-1")));

    /// The application's own properties, which the import overrides.
    private static final Map<String, String> LOCAL =
            Map.of(
                    "greeting", "hello",
                    "plain.label", "${greeting}!",
                    "password", "{cipher}" + CIPHER.encrypt("first"),
                    "encrypt.key", "key");

    @AutoClose
    private static final Concord SERVER =
            Concord.inMemory(Settings.parse(Map.of("http.port", "0")));

    private static final String CLIENT = Applications.client(SERVER);

    private static final Map<Map<String, String>, Map<String, String>> FRESH = new HashMap<>();

    private final Map<String, String> stored = new TreeMap<>();
    private final List<String> history = new ArrayList<>();
    private final Set<String> touched = ConcurrentHashMap.newKeySet();
    private String root = "";

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("seed", 1), it -> it + 1)
                .limit(Long.getLong("seeds", 6));
    }

    @Test
    void theManualsTableOfReadersIsWhatIsChecked() throws IOException {
        List<String> rows =
                Files.readAllLines(Path.of("../../docs/spring-boot.md")).stream()
                        .dropWhile(it -> !it.startsWith("| Reader |"))
                        .skip(2)
                        .takeWhile(it -> it.startsWith("|"))
                        .map(it -> it.replaceFirst("\\| (.*?) \\| (\\w+).*", "$1: $2"))
                        .toList();
        assertEquals(
                READERS.stream()
                        .map(it -> it.row + (it.promise == FOLLOWS ? ": follow" : ": wait"))
                        .distinct()
                        .toList(),
                rows);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRunningInstanceEqualsAFreshOne(long seed, CapturedOutput log) {
        var random = new SplittableRandom(seed);
        root = "seed" + seed + "/";
        // With few properties, the steps of a seed meet each other.
        List<String> names = new ArrayList<>(VALUES.keySet());
        Collections.shuffle(names, random);
        names = names.subList(0, random.nextInt(2, 10));
        ConfigurableApplicationContext running = start();
        try {
            View last = view(running);
            for (int step = 0; step < STEPS; step++) {
                boolean restarts = random.nextInt(8) == 0;
                if (restarts) {
                    history.add("restart, and meanwhile");
                    running.close();
                }
                touched.clear();
                int logged = log.getOut().length();
                write(random, names, restarts);
                running = restarts ? start() : running;
                View next = view(running);
                if (restarts) {
                    checkStart(next);
                } else {
                    check(last, next, log.getOut().substring(logged));
                }
                last = next;
            }
        } finally {
            running.close();
        }
    }

    private void write(SplittableRandom random, List<String> names, boolean isDown) {
        Map<String, Operation> writes = new TreeMap<>();
        do {
            String name = names.get(random.nextInt(names.size()));
            String[] values = requireNonNull(VALUES.get(name)).split("\\|", -1);
            String value = values[random.nextInt(values.length)];
            // A start cannot try a bean's own code, and sees conditions before it refuses anything.
            if (isDown
                    && (value.startsWith("!!")
                            || stored.toString().contains("!!")
                            || name.equals("extra"))) {
                continue;
            }
            if (stored.containsKey(name) && random.nextInt(3) == 0) {
                stored.remove(name);
                writes.put(name, Delete.of(key(name)));
            } else {
                stored.put(name, value);
                writes.put(name, Put.of(key(name), Value.of(value.replaceFirst("^!+", ""))));
            }
        } while (random.nextInt(3) == 0);
        history.add(
                writes.keySet().stream().map(it -> it + "=" + stored.get(it)).toList().toString());
        if (!writes.isEmpty()) {
            assertTrue(
                    SERVER.store()
                            .txn(Txn.of(writes.values().toArray(Operation[]::new)))
                            .succeeded());
        }
    }

    /// Only a condition may wait after a start, since Spring evaluates it before any trial.
    private void checkStart(View started) {
        Map<String, String> expected = new TreeMap<>(fresh(started.accepted));
        Map<String, String> found = new TreeMap<>(started.beans);
        if (started.waiting.contains("extra")) {
            expected.remove("extra");
            found.remove("extra");
        }
        assertEquals(expected, found, history::toString);
    }

    private void check(View last, View next, String log) {
        List<String> changed =
                VALUES.keySet().stream()
                        .filter(it -> !Objects.equals(last.accepted.get(it), next.accepted.get(it)))
                        .toList();
        assertAll(READERS.stream().map(it -> () -> check(it, last, next, changed)));
        for (String name : next.waiting) {
            String where = name + " after " + history + " in " + log;
            assertTrue(
                    READERS.stream()
                            .anyMatch(it -> it.promise != FOLLOWS && name.matches(it.reads)),
                    where);
            assertEquals(
                    changed.contains(name),
                    log.contains(key(name) + " waits for a restart"),
                    where);
            assertFalse(
                    Pattern.compile("has changed: .*[\\[ ]" + name + "[],]").matcher(log).find(),
                    where);
        }
    }

    private void check(Reader reader, View last, View next, List<String> changed) {
        Map<String, String> fresh = fresh(next.accepted);
        String bean = reader.bean;
        String where = bean + " after " + history + ", while these wait: " + next.waiting;
        boolean isConcerned = changed.stream().anyMatch(it -> it.matches(reader.reads));
        boolean isFresh = Objects.equals(fresh.get(bean), next.beans.get(bean));
        if (reader.promise == FOLLOWS) {
            assertEquals(fresh.get(bean), next.beans.get(bean), where);
        } else if (!isFresh) {
            assertTrue(next.waiting.stream().anyMatch(it -> it.matches(reader.reads)), where);
        }
        if (!isConcerned || !isFresh || reader.promise == WAITS) {
            assertEquals(last.beans.get(bean), next.beans.get(bean), where);
            assertFalse(touched.contains(bean), "touched " + where);
        }
    }

    /// @param waiting the properties that wait for a restart, by the health details
    private record View(
            Map<String, String> accepted, Map<String, String> beans, List<String> waiting) {}

    /// Waits until the instance has judged all that is stored, and checks its verdicts.
    private View view(ApplicationContext running) {
        Await.until(history::toString, Await.PATIENCE, () -> hasJudgedAll(recorded()));
        JsonNode record = recorded();
        Map<String, String> accepted = new TreeMap<>();
        record.path("accepted")
                .forEach(it ->
                        accepted.put(
                                it.path("name").asText(),
                                Value.json(it.path("json").asText()).as(String.class)));
        for (JsonNode refused : record.path("refused")) {
            assertTrue(
                    refused.findValuesAsText("name").stream()
                            .anyMatch(it -> stored.getOrDefault(it, "").startsWith("!")),
                    () -> "only good values in " + refused + " after " + history);
        }
        var waiting =
                (Map<?, ?>)
                        StoreHealth.of(running).details().getOrDefault("restartRequired", Map.of());
        return new View(
                accepted,
                states(running),
                VALUES.keySet().stream().filter(it -> waiting.containsKey(key(it))).toList());
    }

    private JsonNode recorded() {
        return SERVER.store()
                .get(root + ".accepted/application/running")
                .orElseThrow()
                .value()
                .json();
    }

    private boolean hasJudgedAll(JsonNode record) {
        Map<String, Long> judged = new TreeMap<>();
        Consumer<JsonNode> add =
                it -> judged.put(key(it.path("name").asText()), it.path("revision").asLong());
        record.path("accepted").forEach(add);
        for (JsonNode refused : record.path("refused")) {
            refused.path("keys").forEach(it -> judged.remove(it.asText()));
            refused.path("values").forEach(add);
        }
        return judged.equals(
                SERVER.store().list(Range.prefix(key(""))).entries().stream()
                        .collect(Collectors.toMap(it -> it.key().toString(), Entry::modRevision)));
    }

    private String key(String name) {
        return root + "application/" + name;
    }

    private ConfigurableApplicationContext start() {
        var touches =
                new BeanPostProcessor() {
                    @Override
                    public Object postProcessBeforeInitialization(Object bean, String name) {
                        touched.add(name.replace("scopedTarget.", ""));
                        return bean;
                    }
                };
        return new SpringApplicationBuilder(
                        Shapes.class,
                        PropertyPlaceholderAutoConfiguration.class,
                        ClientAutoConfiguration.class,
                        RefreshAutoConfiguration.class,
                        ConfigurationPropertiesRebinderAutoConfiguration.class)
                .initializers(it -> it.getBeanFactory().addBeanPostProcessor(touches))
                .listeners(event -> {
                    if (event instanceof PayloadApplicationEvent<?> it) {
                        touched.add(it.getPayload().toString()); // a copy's events must not arrive
                    }
                })
                .properties(new HashMap<String, Object>(LOCAL))
                .properties("spring.main.banner-mode=off", CLIENT)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run("--spring.config.import=concord:" + root);
    }

    private Map<String, String> fresh(Map<String, String> accepted) {
        return FRESH.computeIfAbsent(accepted, this::startFresh);
    }

    /// Starts the beans without Concord. That fails if a bad value was accepted.
    private Map<String, String> startFresh(Map<String, String> accepted) {
        Map<String, Object> properties = new HashMap<>(LOCAL);
        properties.putAll(accepted);
        properties.replaceAll((_, it) ->
                it instanceof String text && text.startsWith("{cipher}")
                        ? CIPHER.decrypt(text.substring(8))
                        : it);
        try (var context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("accepted", properties));
            context.register(
                    Shapes.class,
                    org.springframework.cloud.context.scope.refresh.RefreshScope.class);
            assertDoesNotThrow(context::refresh, history::toString);
            return states(context);
        }
    }

    private static Map<String, String> states(ApplicationContext context) {
        return READERS.stream()
                .collect(Collectors.toMap(Reader::bean, it -> Shapes.state(context, it.bean)));
    }
}
