package concord.spring.config;

import concord.core.recipe.ConfigValues.Named;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;

/// Names the keys that have failed a start, and the argument that leaves them out.
///
/// Skipping a key brings back an older value. So the argument is filled in only with keys that the
/// failure points to, and never with one whose older value looks like a replaced secret.
///
/// @param used the properties of this start
record StartAdvice(ConfigStart start, ConfigSource used, Readers readers)
        implements FailureAnalyzer {

    private static final Pattern SECRET =
            Pattern.compile("(?i)pass|pwd|secret|token|key|credential");

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        ConfigRefusal refusal = ConfigRefusal.cause(failure, ConfigRefusal.class);
        BindException bind = ConfigRefusal.cause(failure, BindException.class);
        var properties = ConfigRefusal.properties(failure);
        Set<String> certain = new TreeSet<>(start.faults().keySet());
        for (ConfigurationPropertyName property : properties) {
            certain.addAll(used.keysBehind("${" + property + "}"));
            certain.addAll(changedKeys(it -> Names.parse(it).equals(property)));
        }
        certain.addAll(refusal == null ? Set.of() : refusal.keys);
        String advice =
                certain.isEmpty() && properties.isEmpty() ? guess(failure) : advice(certain, true);
        if (refusal == null
                && bind != null
                && !used.keysBehind("${" + bind.getName() + "}").isEmpty()) {
            refusal = new ConfigRefusal(ConfigRefusal.reason(failure), certain);
        }
        if (refusal != null) {
            return new FailureAnalysis(refusal.getMessage(), advice, refusal);
        }
        if (!advice.isEmpty()) {
            // This is Spring's log, since its bridge from the JDK's is already removed.
            LogFactory.getLog("concord").warn(advice);
        }
        return null;
    }

    /// Suspects the changes that the failed bean has read, or else its other keys and all changes.
    private String guess(Throwable failure) {
        String bean =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .flatMap(it ->
                                Stream.ofNullable(
                                        it instanceof BeanCreationException e
                                                ? e.getBeanName()
                                                : null))
                        .reduce("", (outer, inner) -> inner);
        Set<String> keys = changedKeys(it -> readers.hasRead(bean, it));
        if (!keys.isEmpty()) {
            return advice(keys, keys.size() == 1);
        }
        keys.addAll(used.keysOf(it -> readers.hasRead(bean, it)));
        keys.addAll(changedKeys(it -> true));
        return advice(keys, false);
    }

    /// The keys that give some properties other values than the last good start or the conditions
    /// had.
    private Set<String> changedKeys(Predicate<String> properties) {
        Set<String> keys = new TreeSet<>();
        for (List<Named> values : List.of(start.good(), start.forConditions())) {
            var earlier = new ConfigSource(values, used.host);
            used.changesSince(earlier).stream()
                    .filter(properties)
                    .forEach(it -> keys.addAll(used.keysChanging(it, earlier)));
        }
        return keys;
    }

    private String advice(Set<String> keys, boolean areAtFault) {
        Map<String, Named> stored = ConfigState.byKey(start.stored());
        Set<String> argument = new LinkedHashSet<>(start.skipped());
        boolean isComplete = areAtFault;
        var text = new StringBuilder("These imported keys may have failed the start:");
        for (String key : keys) {
            Named value = stored.get(key);
            String state = value == null ? "deleted" : "revision " + value.revision();
            String name = start.nameToSkip(key, used.keys);
            text.append(
                    "\n  %s (%s), to be skipped as %s"
                            .formatted(key, start.faults().getOrDefault(key, state), name));
            if (revivesSecret(key)) {
                text.append(", which may bring back a replaced secret");
                isComplete = false;
            }
            argument.add(name);
        }
        text.append("\nCorrect them in the store. If no instance is running, ")
                .append(
                        isComplete
                                ? "start with --%s=%s instead."
                                        .formatted(ConfigStart.SKIP, String.join(",", argument))
                                : "choose the keys to skip, and list them in %s."
                                        .formatted(ConfigStart.SKIP))
                .append(" A skipped key gets its value of the last good start, or none.");
        return keys.isEmpty() ? "" : text.toString();
    }

    private boolean revivesSecret(String key) {
        var skipping =
                new ConfigSource(
                        ConfigState.with(used.keys, Set.of(key), start.fallback(key)), used.host);
        return skipping.changesSince(used).stream()
                .anyMatch(it -> SECRET.matcher(it).find() && skipping.raw(it) != null);
    }
}
