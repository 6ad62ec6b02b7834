package concord.openfeature;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.ConcordException;
import concord.core.Store;
import concord.core.recipe.ConfigValues;
import concord.core.recipe.LiveConfig;
import dev.openfeature.sdk.EventProvider;
import dev.openfeature.sdk.ProviderEvent;
import dev.openfeature.sdk.ProviderEventDetails;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The local copy of the flags for one registration of a provider. It follows the store, and
/// announces changes and outages.
///
/// Each registration has its own copy, because the threads of a closed copy end a little later, and
/// must not overwrite the flags of the next registration.
final class FlagCopy implements AutoCloseable {

    /// @param variant the revision that wrote the value. The value itself may be a secret, so it
    ///   does not serve as the variant.
    record Flag(JsonNode value, String variant) {}

    private final Store store;
    private final List<String> prefixes;
    private final EventProvider provider;
    private volatile Map<String, Flag> flags = Map.of();
    private volatile boolean hasBeenRead;
    private volatile boolean isStale;
    private volatile boolean isClosed;
    private volatile @Nullable LiveConfig<Map<String, Flag>> live;

    /// @param provider emits the events
    FlagCopy(Store store, List<String> prefixes, EventProvider provider) {
        this.store = store;
        this.prefixes = prefixes;
        this.provider = provider;
    }

    /// Reads the flags, and begins to follow them.
    ///
    /// @throws ConcordException if the read fails. After a transient failure, the copy keeps
    ///   trying.
    void start() {
        LiveConfig<Map<String, Flag>> first;
        try {
            first = LiveConfig.follow(store, FlagCopy::flags, prefixes);
        } catch (ConcordException e) {
            if (e.isTransient()) {
                follow(LiveConfig.followEventually(store, FlagCopy::flags, prefixes));
            }
            throw e;
        }
        Optional<String> staleness = first.problem();
        flags = first.get(); // The first flags are not announced as a change.
        hasBeenRead = staleness.isEmpty();
        follow(first);
        if (staleness.isPresent()) {
            throw new ConcordException.Unavailable(staleness.get());
        }
    }

    boolean hasBeenRead() {
        return hasBeenRead;
    }

    /// Whether the store has stopped answering, so that the flags may be outdated.
    boolean isStale() {
        return isStale;
    }

    @Nullable Flag get(String name) {
        return flags.get(name);
    }

    private static Map<String, Flag> flags(ConfigValues values) {
        Map<String, Flag> flags = new HashMap<>();
        for (ConfigValues.Named key : values.keys()) {
            flags.put(key.name(), new Flag(key.value().json(), Long.toString(key.revision())));
        }
        return flags;
    }

    private void follow(LiveConfig<Map<String, Flag>> config) {
        live = config;
        config.subscribe(this::replace);
        config.onProblem(this::announce);
    }

    private void announce(Optional<String> problem) {
        if (problem.isEmpty() && (isStale || !hasBeenRead)) {
            isStale = false;
            hasBeenRead = true;
            emit(ProviderEvent.PROVIDER_READY, ProviderEventDetails.builder().build());
        } else if (problem.isPresent() && hasBeenRead && !isStale) {
            isStale = true;
            emit(
                    ProviderEvent.PROVIDER_STALE,
                    ProviderEventDetails.builder().message(problem.get()).build());
        }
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
            emit(
                    ProviderEvent.PROVIDER_CONFIGURATION_CHANGED,
                    ProviderEventDetails.builder().flagsChanged(changed).build());
        }
    }

    private static @Nullable JsonNode json(@Nullable Flag flag) {
        return flag == null ? null : flag.value();
    }

    /// A closed copy announces nothing: its event would change the state of the next registration.
    private void emit(ProviderEvent event, ProviderEventDetails details) {
        if (!isClosed) {
            provider.emit(event, details);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(live).ifPresent(LiveConfig::close);
    }
}
