package concord.openfeature;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.ConfigValues;
import concord.core.recipe.LiveConfig;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.EventProvider;
import dev.openfeature.sdk.ImmutableStructure;
import dev.openfeature.sdk.Metadata;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.ProviderEventDetails;
import dev.openfeature.sdk.Reason;
import dev.openfeature.sdk.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// An OpenFeature provider in which a flag is a key under a prefix. Evaluations read a local copy,
/// and ignore their context: there are no targeting rules. While the store does not answer, the
/// provider is stale and serves the last flags.
///
/// ```java
/// OpenFeatureAPI.getInstance().setProviderAndWait(new ConcordFeatureProvider(store, "flags/"));
/// ```
public final class ConcordFeatureProvider extends EventProvider {

    private static final Duration PROBE_PERIOD = Duration.ofSeconds(2);

    private final Store store;
    private final List<String> prefixes;
    private volatile Map<String, Flag> flags = Map.of();

    /// The reason of each value, or null until the flags have been read.
    private volatile @Nullable String reason;

    private volatile @Nullable Thread monitor;

    /// @param variant the revision that wrote the value, which may be a secret itself
    private record Flag(JsonNode value, String variant) {}

    /// Creates a provider, which reads the flags when OpenFeature initializes it.
    ///
    /// @param prefixes the prefixes of the flags; later ones override earlier ones
    public ConcordFeatureProvider(Store store, String... prefixes) {
        this.store = store;
        this.prefixes = List.of(prefixes);
    }

    @Override
    public Metadata getMetadata() {
        return () -> "concord";
    }

    /// Reads the flags and follows them. If the store does not answer, this throws, and the
    /// provider serves the flags as soon as it does.
    @Override
    public synchronized void initialize(EvaluationContext context) {
        stopMonitor();
        try {
            startMonitor(follow());
        } catch (ConcordException e) {
            if (e.isTransient()) {
                startMonitor(null);
            }
            throw e;
        }
    }

    private void startMonitor(@Nullable LiveConfig<?> first) {
        monitor = Thread.ofVirtual().name("concord-flags").start(() -> monitor(first));
    }

    /// A watch is silent on a member that is cut off, so only a strong read shows an outage.
    private void monitor(@Nullable LiveConfig<?> first) {
        LiveConfig<?> live = first;
        try {
            while (true) {
                Thread.sleep(PROBE_PERIOD);
                live = probe(live);
            }
        } catch (InterruptedException e) {
            if (live != null) {
                live.close();
            }
        }
    }

    /// @param live null while the provider is stale, like the result
    private @Nullable LiveConfig<?> probe(@Nullable LiveConfig<?> live) {
        try {
            if (live != null) {
                var unused =
                        store.reading(Consistency.STRONG)
                                .list(Range.prefix(prefixes.getFirst()).limit(1));
                return live;
            }
            LiveConfig<?> again = follow();
            emitProviderReady(ProviderEventDetails.builder().build());
            return again;
        } catch (ConcordException.Overloaded e) {
            return live; // the store has answered, and the watch goes on
        } catch (ConcordException e) {
            if (Thread.currentThread().isInterrupted()) {
                return live; // a shutdown, not an outage
            }
            if (live != null) {
                live.close();
                reason = "STALE";
                emitProviderStale(ProviderEventDetails.builder().message(e.getMessage()).build());
            }
            return null;
        }
    }

    private static Map<String, Flag> flags(ConfigValues values) {
        Map<String, Flag> flags = new HashMap<>();
        for (ConfigValues.Named key : values.keys()) {
            flags.put(key.name(), new Flag(key.value().json(), Long.toString(key.revision())));
        }
        return flags;
    }

    private LiveConfig<?> follow() {
        var config = LiveConfig.follow(store, ConcordFeatureProvider::flags, prefixes);
        if (monitor == null) {
            flags = config.get(); // the first flags are no change
        }
        config.subscribe(this::replace);
        reason = Reason.STATIC.name();
        return config;
    }

    private void replace(Map<String, Flag> next) {
        Map<String, Flag> last = flags;
        flags = next;
        List<String> changed =
                Stream.concat(last.keySet().stream(), next.keySet().stream())
                        .filter(name -> !Objects.equals(json(last.get(name)), json(next.get(name))))
                        .distinct()
                        .sorted()
                        .toList();
        if (!changed.isEmpty()) {
            emitProviderConfigurationChanged(
                    ProviderEventDetails.builder().flagsChanged(changed).build());
        }
    }

    private static @Nullable JsonNode json(@Nullable Flag flag) {
        return flag == null ? null : flag.value();
    }

    @Override
    public synchronized void shutdown() {
        stopMonitor();
        super.shutdown();
    }

    private void stopMonitor() {
        Thread running = monitor;
        if (running != null) {
            running.interrupt();
        }
        monitor = null;
        reason = null;
    }

    @Override
    public ProviderEvaluation<Boolean> getBooleanEvaluation(
            String name, Boolean fallback, EvaluationContext context) {
        return evaluate(name, fallback, "a boolean", JsonNode::isBoolean, JsonNode::booleanValue);
    }

    @Override
    public ProviderEvaluation<String> getStringEvaluation(
            String name, String fallback, EvaluationContext context) {
        return evaluate(name, fallback, "a string", JsonNode::isTextual, JsonNode::textValue);
    }

    @Override
    public ProviderEvaluation<Integer> getIntegerEvaluation(
            String name, Integer fallback, EvaluationContext context) {
        return evaluate(name, fallback, "an int", JsonNode::isInt, JsonNode::intValue);
    }

    @Override
    public ProviderEvaluation<Long> getLongEvaluation(
            String name, Long fallback, EvaluationContext context) {
        return evaluate(
                name, fallback, "a long", it -> it.isInt() || it.isLong(), JsonNode::longValue);
    }

    @Override
    public ProviderEvaluation<Double> getDoubleEvaluation(
            String name, Double fallback, EvaluationContext context) {
        return evaluate(
                name,
                fallback,
                "a double",
                it -> it.isNumber() && Double.isFinite(it.doubleValue()),
                JsonNode::doubleValue);
    }

    @Override
    public ProviderEvaluation<Value> getObjectEvaluation(
            String name, Value fallback, EvaluationContext context) {
        return evaluate(
                name,
                fallback,
                "JSON whose numbers fit a long or a double",
                ConcordFeatureProvider::fitsValue,
                ConcordFeatureProvider::value);
    }

    private <T> ProviderEvaluation<T> evaluate(
            String name,
            T fallback,
            String type,
            Predicate<JsonNode> fits,
            Function<JsonNode, T> read) {
        Flag flag = flags.get(name);
        String current = reason;
        var result = ProviderEvaluation.<T>builder();
        if (current == null || monitor == null) {
            return result.value(fallback)
                    .reason(Reason.ERROR.name())
                    .errorCode(ErrorCode.PROVIDER_NOT_READY)
                    .errorMessage("the flags under " + prefixes + " have not been read")
                    .build();
        }
        if (flag != null && fits.test(flag.value())) {
            return result.value(read.apply(flag.value()))
                    .variant(flag.variant())
                    .reason(current)
                    .build();
        }
        return result.value(fallback)
                .reason(Reason.ERROR.name())
                .errorCode(flag == null ? ErrorCode.FLAG_NOT_FOUND : ErrorCode.TYPE_MISMATCH)
                .errorMessage(
                        "the flag '%s' is not %s"
                                .formatted(name, flag == null ? "under " + prefixes : type))
                .build();
    }

    private static boolean fitsValue(JsonNode json) {
        return json.isNumber()
                ? !json.isBigInteger() && Double.isFinite(json.doubleValue())
                : StreamSupport.stream(json.spliterator(), false)
                        .allMatch(ConcordFeatureProvider::fitsValue);
    }

    private static Value value(JsonNode json) {
        if (json.isObject()) {
            Map<String, Value> fields = new HashMap<>();
            json.properties().forEach(it -> fields.put(it.getKey(), value(it.getValue())));
            return new Value(new ImmutableStructure(fields));
        }
        if (json.isArray()) {
            List<Value> elements = new ArrayList<>();
            json.forEach(it -> elements.add(value(it)));
            return new Value(elements);
        }
        if (json.isInt()) {
            return new Value(json.intValue());
        }
        if (json.isNumber()) {
            return json.isLong() ? new Value(json.longValue()) : new Value(json.doubleValue());
        }
        if (json.isBoolean()) {
            return new Value(json.booleanValue());
        }
        return json.isNull() ? new Value() : new Value(json.asText());
    }
}
