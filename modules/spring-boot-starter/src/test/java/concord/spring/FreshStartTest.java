package concord.spring;

import static concord.spring.FreshStartTest.Promise.BOTH;
import static concord.spring.FreshStartTest.Promise.FOLLOWS;
import static concord.spring.FreshStartTest.Promise.REPORTED;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/// Checks the four rules of live configuration after random changes:
///
/// 1. No code of a bean runs more often than under Spring Cloud without Concord, except to undo a
///    change. A bean that a change does not concern is not touched.
/// 2. A check runs no code of a bean, and after a refusal everything is as before.
/// 3. A bean that follows equals that of a fresh start on the accepted values.
/// 4. If any other bean differs from that, one of its keys is reported.
///
/// `-Dseeds=1000` runs longer, and `-Dseed=N` begins there.
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class FreshStartTest {

    private static final int STEPS = 8;
    private static final TextEncryptor CIPHER = new EncryptorFactory().create("key");

    /// What the manual promises of a reader.
    enum Promise {
        FOLLOWS,
        /// It follows, and its keys are reported too.
        BOTH,
        REPORTED
    }

    /// @param reads a pattern for the properties that concern it
    record Reader(Promise promise, String bean, String reads) {}

    private static final List<Reader> READERS =
            List.of(
                    new Reader(FOLLOWS, "lookup", "greeting|nested|password"),
                    new Reader(FOLLOWS, "levels", "logging.*"),
                    new Reader(FOLLOWS, "sale", "sale.*"),
                    new Reader(FOLLOWS, "price", "sale.*|filter.*|cents|password"),
                    new Reader(FOLLOWS, "quota", ".*"),
                    new Reader(FOLLOWS, "plain", "plain.*|greeting|nested|port"),
                    new Reader(FOLLOWS, "mail", "mail.*"),
                    new Reader(FOLLOWS, "filter", "filter.*"),
                    new Reader(FOLLOWS, "holder", "filter.*"),
                    new Reader(FOLLOWS, "route", "range.route.*"),
                    new Reader(FOLLOWS, "preset", "preset.*"),
                    new Reader(FOLLOWS, "limit", "limit.*"),
                    new Reader(FOLLOWS, "ticker", "ticker.*"),
                    new Reader(BOTH, "pool", "pool.*"),
                    new Reader(REPORTED, "copier", "spring.task.*"),
                    new Reader(REPORTED, "hosts", "hosts.*"),
                    new Reader(REPORTED, "db", "db.*"),
                    new Reader(REPORTED, "range-" + Shapes.Range.class.getName(), "range.min"),
                    new Reader(REPORTED, "value", "port|zone"),
                    new Reader(REPORTED, "job", "cron"),
                    new Reader(REPORTED, "extra", "extra"));

    /// The loggers whose levels are compared. The group `sql` has the second.
    private static final List<String> LOGGERS = List.of("shop", "org.hibernate.SQL");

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
                            entry("pool.maximum-pool-size", "4|64|!!0"),
                            entry("limit.value", "7|8|!500"),
                            entry("ticker.zones", "UTC|UTC,CET"),
                            entry("logging.level.shop", "debug|error|!loud"),
                            entry("logging.level.sql", "debug|error"),
                            entry("spring.task.execution.pool.core-size", "2|3|!few"),
                            entry("pool.jdbcUrl", "jdbc:one|jdbc:two"),
                            entry("pool.data-source-properties.ssl", "true|false"),
                            entry("db.maximum-pool-size", "4|8|!many"),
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
                    "encrypt.key", "key",
                    // Spring Cloud alone never binds these beans if their prefixes begin empty.
                    "ticker.unused", "",
                    "limit.unused", "");

    @AutoClose
    private static final Concord SERVER =
            Concord.inMemory(Settings.parse(Map.of("http.port", "0")));

    private static final String CLIENT = Applications.client(SERVER);

    private static final Map<Map<String, String>, Map<String, String>> FRESH = new HashMap<>();

    private static final Map<String, String> PLAIN_TEXTS = new HashMap<>();

    private final Map<String, String> stored = new TreeMap<>();
    private final List<String> history = new ArrayList<>();

    private final List<Set<String>> refusals = new ArrayList<>();
    private String root = "";

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("seed", 1), it -> it + 1)
                .limit(Long.getLong("seeds", 6));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("long")
    void theRulesHoldAfterEveryChange(long seed, CapturedOutput log) {
        var random = new SplittableRandom(seed);
        root = "seed" + seed + "/";
        // With few properties, the steps of a seed meet each other.
        List<String> names = new ArrayList<>(VALUES.keySet());
        Collections.shuffle(names, random);
        names = names.subList(0, random.nextInt(2, 10));
        ConfigurableApplicationContext running = start();
        try (var cloud = new SpringCloudAlone(properties(Map.of()))) {
            View last = view(running);
            for (int step = 0; step < STEPS; step++) {
                boolean restarts = random.nextInt(8) == 0;
                if (restarts) {
                    history.add("restart, and meanwhile");
                    running.close();
                }
                int logged = log.getOut().length();
                boolean mayBeUndone = write(random, names, restarts);
                running = restarts ? start() : running;
                View next = view(running);
                Map<String, Integer> allowed =
                        cloud.change(
                                properties(next.accepted),
                                READERS.stream().map(Reader::bean).toList());
                if (restarts) {
                    checkStart(next);
                } else {
                    check(last, next, log.getOut().substring(logged));
                    checkCalls(last, next, mayBeUndone ? null : allowed);
                }
                last = next;
            }
        } finally {
            running.close();
        }
    }

    /// @return whether the change may include a value that only a bean's own code rejects
    private boolean write(SplittableRandom random, List<String> names, boolean isDown) {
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
        // A transaction is one change with the refused ones that share a key with it.
        Set<String> change = new HashSet<>(writes.keySet());
        refusals.stream().filter(it -> !Collections.disjoint(it, change)).forEach(change::addAll);
        return change.stream().anyMatch(it -> stored.getOrDefault(it, "").startsWith("!!"));
    }

    /// Only a condition may wait after a start, since Spring evaluates it before any check.
    private void checkStart(View started) {
        Map<String, String> expected = new TreeMap<>(fresh(started.accepted));
        Map<String, String> found = new TreeMap<>(started.beans);
        if (started.waiting.contains("extra")) {
            expected.remove("extra");
            found.remove("extra");
        }
        assertEquals(expected, found, history::toString);
    }

    private static List<String> changed(View last, View next) {
        return VALUES.keySet().stream()
                .filter(it -> !Objects.equals(last.accepted.get(it), next.accepted.get(it)))
                .toList();
    }

    private void check(View last, View next, String log) {
        List<String> changed = changed(last, next);
        assertAll(READERS.stream().map(it -> () -> check(it, last, next, changed)));
        assertEquals("1 subscribers, 1 threads, file true", next.effects, history::toString);
        assertEquals(last.jobs, next.jobs, history::toString);
        for (String name : next.waiting) {
            String where = name + " after " + history + " in " + log;
            assertTrue(
                    READERS.stream()
                            .anyMatch(it -> it.promise != FOLLOWS && name.matches(it.reads)),
                    where);
            assertEquals(
                    changed.contains(name) || !last.waiting.contains(name),
                    log.contains(key(name) + " may need a restart"),
                    where);
            assertFalse(
                    Pattern.compile("has changed: .*[\\[ ]" + name + "[],]").matcher(log).find(),
                    where);
        }
    }

    private void check(Reader reader, View last, View next, List<String> changed) {
        String bean = reader.bean;
        String fresh = fresh(next.accepted).get(bean);
        String where = bean + " after " + history + ", while these are reported: " + next.waiting;
        boolean isReported = next.waiting.stream().anyMatch(it -> it.matches(reader.reads));
        if (reader.promise != REPORTED || !isReported) {
            assertEquals(fresh, next.beans.get(bean), where);
        }
        // A setter that appends, and has no getter, cannot be undone.
        if (changed.stream().noneMatch(it -> it.matches(reader.reads))
                && !(bean.equals("hosts") && isReported)) {
            assertEquals(last.beans.get(bean), next.beans.get(bean), where);
        }
    }

    /// @param allowed the calls under Spring Cloud alone, or null if the change was undone
    private void checkCalls(View last, View next, @Nullable Map<String, Integer> allowed) {
        List<String> changed = changed(last, next);
        next.calls.forEach((method, count) -> {
            String where = count + " calls of " + method + " after " + history;
            if (allowed == null) {
                assertTrue(count <= 2, where);
                return;
            }
            Reader reader =
                    READERS.stream()
                            .filter(it -> method.startsWith(it.bean + "."))
                            .findFirst()
                            .orElseThrow();
            List<String> own = changed.stream().filter(it -> it.matches(reader.reads)).toList();
            assertFalse(own.isEmpty(), where);
            // Spring Cloud 4 calls no setter for a deleted property, and so leaves its value.
            boolean restores = method.contains(".set") && !next.accepted.keySet().containsAll(own);
            assertTrue(count <= Math.max(restores ? 1 : 0, allowed.getOrDefault(method, 0)), where);
        });
    }

    /// @param waiting the properties that may need a restart, by the health details
    /// @param calls those of the application's code since the last view
    private record View(
            Map<String, String> accepted,
            Map<String, String> beans,
            List<String> waiting,
            Map<String, Integer> calls,
            String effects,
            int jobs) {}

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
        refusals.clear();
        for (JsonNode refused : record.path("refused")) {
            refusals.add(new HashSet<>());
            refused.path("keys")
                    .forEach(it -> refusals.getLast().add(it.asText().replace(key(""), "")));
            assertTrue(
                    refused.findValuesAsText("name").stream()
                            .anyMatch(it -> stored.getOrDefault(it, "").startsWith("!")),
                    () -> "only good values in " + refused + " after " + history);
        }
        var waiting =
                (Map<?, ?>)
                        StoreHealth.of(running).details().getOrDefault("restartRequired", Map.of());
        Map<String, String> beans = states(running);
        LoggingSystem logging = running.getBean(LoggingSystem.class);
        beans.put(
                "levels",
                LOGGERS.stream()
                        .map(logging::getLoggerConfiguration)
                        .map(it -> it == null ? null : it.getConfiguredLevel())
                        .toList()
                        .toString()
                        .toLowerCase(Locale.ROOT));
        World world = running.getBean(World.class);
        Map<String, Integer> calls = world.takeCalls();
        if (Shapes.Range.CREATED.getAndSet(0) > 0) {
            calls.put("range-" + Shapes.Range.class.getName() + ".new", Integer.MAX_VALUE);
        }
        return new View(
                accepted,
                beans,
                VALUES.keySet().stream().filter(it -> waiting.containsKey(key(it))).toList(),
                calls,
                world.effects(),
                running.getBean(ScheduledTaskHolder.class).getScheduledTasks().size());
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
        return new SpringApplicationBuilder(
                        Shapes.class,
                        PropertyPlaceholderAutoConfiguration.class,
                        ClientAutoConfiguration.class,
                        RefreshAutoConfiguration.class,
                        ConfigurationPropertiesRebinderAutoConfiguration.class)
                .initializers(it -> {
                    AutoConfigurationPackages.register((BeanDefinitionRegistry) it, "concord");
                    LOGGERS.forEach(logger ->
                            LoggingSystem.get(getClass().getClassLoader())
                                    .setLogLevel(logger, null));
                })
                .properties(new HashMap<String, Object>(LOCAL))
                .properties("spring.main.banner-mode=off")
                .properties(CLIENT.split(" ", -1))
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run("--spring.config.import=concord:" + root);
    }

    private Map<String, String> fresh(Map<String, String> accepted) {
        return FRESH.computeIfAbsent(accepted, this::startFresh);
    }

    /// Starts the beans without Concord. That fails if a bad value was accepted.
    private Map<String, String> startFresh(Map<String, String> accepted) {
        try (var fresh =
                assertDoesNotThrow(
                        () -> new SpringCloudAlone(properties(accepted)), history::toString)) {
            Map<String, String> states = states(fresh.context);
            states.put(
                    "levels",
                    Stream.of("shop", "sql")
                            .map(it -> accepted.get("logging.level." + it))
                            .toList()
                            .toString());
            return states;
        }
    }

    private static Map<String, Object> properties(Map<String, String> accepted) {
        Map<String, Object> properties = new HashMap<>(LOCAL);
        properties.putAll(accepted);
        properties.replaceAll((_, it) ->
                it instanceof String text && text.startsWith("{cipher}")
                        ? PLAIN_TEXTS.computeIfAbsent(text.substring(8), CIPHER::decrypt)
                        : it);
        return properties;
    }

    private static Map<String, String> states(ApplicationContext context) {
        Map<String, String> states = new TreeMap<>();
        READERS.forEach(it -> states.put(it.bean, Shapes.state(context, it.bean)));
        return states;
    }
}
