package concord.openfeature;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Delete;
import concord.core.Put;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.NoOpProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.ProviderState;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The provider behind OpenFeature's own client.
@Timeout(300)
class ConcordFeatureProviderTest {

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();
    private final OpenFeatureAPI api = OpenFeatureAPI.getInstance();
    private final AtomicInteger refused = new AtomicInteger();
    private volatile @Nullable ConcordException refusal;

    @AfterEach
    void close() {
        api.shutdown();
        concord.close();
    }

    private Client start() {
        api.setProviderAndWait(new ConcordFeatureProvider(store, "flags/"));
        return api.getClient();
    }

    @Test
    void everyTypeOfFlagIsRead() {
        store.put("flags/on", "true".getBytes(UTF_8)); // as etcdctl writes it
        store.put("flags/colour", "blue");
        store.put("flags/count", 3);
        store.put("flags/large", Long.MAX_VALUE);
        store.put("flags/share", 0.25);
        store.put(
                "flags/banner",
                Value.json(
                        "{\"text\": \"hi\", \"sizes\": [1, 2.5, true, null, 9007199254740993]}"));
        Client flags = start();

        assertTrue(flags.getBooleanValue("on", false));
        assertEquals("blue", flags.getStringValue("colour", ""));
        assertEquals(3, flags.getIntegerValue("count", 0));
        assertEquals(Long.MAX_VALUE, flags.getLongValue("large", 0L));
        assertEquals(3.0, flags.getDoubleValue("count", 0.0));
        assertEquals(0.25, flags.getDoubleValue("share", 0.0));
        var banner = flags.getObjectValue("banner", new dev.openfeature.sdk.Value()).asStructure();
        assertEquals("hi", banner.getValue("text").asString());
        assertEquals(
                Arrays.asList(1, 2.5, true, null, 9007199254740993L),
                banner.getValue("sizes").asList().stream().map(it -> it.asObject()).toList());
    }

    @Test
    void aFlagThatIsAbsentOrOfAnotherTypeGivesTheDefaultAndTheReason() {
        store.put("flags/share", 0.25);
        Client flags = start();

        var absent = flags.getBooleanDetails("on", true);
        assertEquals(
                List.of(true, ErrorCode.FLAG_NOT_FOUND),
                List.of(absent.getValue(), absent.getErrorCode()));
        var other = flags.getIntegerDetails("share", 7);
        assertEquals(
                List.of(7, ErrorCode.TYPE_MISMATCH),
                List.of(other.getValue(), other.getErrorCode()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true                | boolean
                    "true"              | string
                    1                   | int long double
                    3000000000          | long double
                    1.5                 | double
                    {"a": 1}            | object
                    [1]                 | object
                    [1e400]             | ''
                    null                | ''
                    """)
    void aFlagIsAMismatchForEveryTypeButItsOwn(String json, String types) {
        store.put("flags/f", Value.json(json));
        Client flags = start();

        var details =
                Map.of(
                        "boolean", flags.getBooleanDetails("f", false),
                        "string", flags.getStringDetails("f", ""),
                        "int", flags.getIntegerDetails("f", 0),
                        "long", flags.getLongDetails("f", 0L),
                        "double", flags.getDoubleDetails("f", 0.0),
                        "object", flags.getObjectDetails("f", new dev.openfeature.sdk.Value()));
        details.forEach((type, it) ->
                assertEquals(
                        types.contains(type) ? null : ErrorCode.TYPE_MISMATCH,
                        it.getErrorCode(),
                        type));
    }

    @Test
    void aValueHasTheVariantOfItsRevisionAndIsNotRounded() {
        store.put("flags/large", Value.json("1e400"));
        store.put("flags/on", true);
        Client flags = start();

        assertEquals("2", flags.getBooleanDetails("on", false).getVariant());
        assertEquals(ErrorCode.TYPE_MISMATCH, flags.getDoubleDetails("large", 0.0).getErrorCode());
    }

    @Test
    void aProviderIsNotReadyAfterAShutdownOrAFailedStart() {
        store.put("flags/on", true);
        var provider = new ConcordFeatureProvider(store, "flags/");
        var context = new ImmutableContext();
        provider.initialize(context);

        provider.shutdown();
        assertEquals(
                ErrorCode.PROVIDER_NOT_READY,
                provider.getBooleanEvaluation("on", false, context).getErrorCode());

        concord.close();
        assertThrows(
                RuntimeException.class,
                () -> api.setProviderAndWait(new ConcordFeatureProvider(store, "flags/")));
        assertEquals(
                ErrorCode.PROVIDER_NOT_READY,
                api.getClient().getBooleanDetails("on", false).getErrorCode());
    }

    @Test
    void aChangeIsAnnouncedWithItsFlags() throws InterruptedException {
        store.put("flags/same", 1);
        store.put("flags/old", true);
        Client flags = start();
        BlockingQueue<List<String>> changes = new LinkedBlockingQueue<>();
        flags.onProviderConfigurationChanged(event -> changes.add(event.getFlagsChanged()));

        assertTrue(
                store.txn(Txn.of(Delete.of("flags/old"), Put.of("flags/new", Value.of(true))))
                        .succeeded());
        assertEquals(List.of("new", "old"), changes.take());
        assertTrue(flags.getBooleanValue("new", false));
        assertFalse(flags.getBooleanValue("old", false));
    }

    @Test
    @Tag("long")
    void aProviderThatIsRegisteredAgainAnnouncesChangesAndOutages() {
        var provider = new ConcordFeatureProvider(refusingStore(), "flags/");
        api.setProviderAndWait(provider);
        api.setProviderAndWait(new NoOpProvider());
        Await.until("the shutdown", () -> errorOf(provider) == ErrorCode.PROVIDER_NOT_READY);
        api.setProviderAndWait(provider);
        Client flags = api.getClient();
        Queue<String> changed = new ConcurrentLinkedQueue<>();
        flags.onProviderConfigurationChanged(event -> changed.addAll(event.getFlagsChanged()));

        store.put("flags/count", 1);
        Await.until("the change is announced", () -> changed.contains("count"));

        refusal = new ConcordException.Unavailable("expected by the test");
        Await.until("stale", () -> flags.getProviderState() == ProviderState.STALE);
        store.put("flags/count", 2);
        refusal = null;
        Await.until("ready", () -> flags.getProviderState() == ProviderState.READY);
        assertEquals(2, flags.getIntegerValue("count", 0));
    }

    /// The SDK shuts a replaced provider down on another thread, which a new registration
    /// overtakes.
    @Test
    void theLateShutdownOfAnEarlierRegistrationLeavesTheProviderRunning() {
        var provider = new ConcordFeatureProvider(store, "flags/");
        provider.initialize(new ImmutableContext());
        provider.initialize(new ImmutableContext());

        provider.shutdown();
        assertEquals(ErrorCode.FLAG_NOT_FOUND, errorOf(provider));
        store.put("flags/on", true);
        Await.until("the flag arrives", () -> errorOf(provider) == null);

        provider.shutdown();
        assertEquals(ErrorCode.PROVIDER_NOT_READY, errorOf(provider));
    }

    @Test
    void aSecondShutdownHasNoEffect() {
        var provider = new ConcordFeatureProvider(store, "flags/");
        for (int round = 0; round < 2; round++) {
            provider.initialize(new ImmutableContext());
            assertEquals(ErrorCode.FLAG_NOT_FOUND, errorOf(provider));
            provider.shutdown();
            assertEquals(ErrorCode.PROVIDER_NOT_READY, errorOf(provider));
            provider.shutdown();
        }
    }

    @Test
    void aProviderThatStartsDuringAnOutageGetsReadyAfterIt() {
        store.put("flags/on", true);
        var provider = new ConcordFeatureProvider(refusingStore(), "flags/");
        refusal = new ConcordException.Unavailable("expected by the test");
        assertThrows(RuntimeException.class, () -> api.setProviderAndWait(provider));
        assertEquals(ErrorCode.PROVIDER_NOT_READY, errorOf(provider));

        refusal = null;
        Await.until("ready", () -> api.getClient().getProviderState() == ProviderState.READY);
        assertTrue(api.getClient().getBooleanValue("on", false));
    }

    private static @Nullable ErrorCode errorOf(ConcordFeatureProvider provider) {
        return provider.getBooleanEvaluation("on", false, new ImmutableContext()).getErrorCode();
    }

    /// Returns a view of the store whose strong reads throw the [#refusal], while there is one.
    private Store refusingStore() {
        InvocationHandler refusing =
                (_, method, arguments) -> {
                    ConcordException current = refusal;
                    if (current != null && method.getName().equals("reading")) {
                        refused.incrementAndGet();
                        throw current;
                    }
                    return method.invoke(store, arguments);
                };
        Class<?>[] type = {Store.class};
        return (Store) Proxy.newProxyInstance(Store.class.getClassLoader(), type, refusing);
    }

    @Test
    @Tag("long")
    void aStoreThatRefusesAProbeForItsLoadIsNoOutage() {
        api.setProviderAndWait(new ConcordFeatureProvider(refusingStore(), "flags/"));

        refusal = new ConcordException.Overloaded("expected by the test");
        Await.until("the probe after a refused one", () -> refused.get() > 1);
        assertEquals(ProviderState.READY, api.getClient().getProviderState());
    }

    @Test
    @Tag("long")
    void aMemberThatIsCutOffIsStaleUntilItReturns(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.of(3).start(directory)) {
            cluster.awaitLeader().store().put("flags/count", 1);
            api.setProviderAndWait(
                    new ConcordFeatureProvider(cluster.member("n1").store(), "flags/"));
            Client flags = api.getClient();

            cluster.network().isolate("n1");
            Await.until("stale", () -> flags.getProviderState() == ProviderState.STALE);
            cluster.member("n2").store().timeout(Await.PATIENCE).put("flags/count", 2);
            assertEquals(1, flags.getIntegerValue("count", 0));
            assertEquals("STALE", flags.getIntegerDetails("count", 0).getReason());

            cluster.network().heal();
            Await.until("ready", () -> flags.getProviderState() == ProviderState.READY);
            assertEquals(2, flags.getIntegerValue("count", 0));
        }
    }
}
