package concord.spring.config;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import concord.spring.config.BeanRefresh.Outdated;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tells the log and the health details what is in force, and what waits for a restart.
final class ChangeReport {

    private static final System.Logger LOG = System.getLogger("concord");

    private final BeanRefresh refresh;
    private volatile Map<String, Set<String>> restartRequired = Map.of();

    ChangeReport(BeanRefresh refresh) {
        this.refresh = refresh;
    }

    Map<String, Set<String>> restartRequired() {
        return restartRequired;
    }

    void started(ConfigSource applied) {
        outdated(applied, Set.of());
        applied.parsed.ignored.forEach(ChangeReport::warnOfIgnored);
    }

    /// Logs as changed only what is in force.
    void changed(ConfigSource last, ConfigSource next) {
        Set<String> changed = next.changesSince(last);
        outdated(next, changed).forEach(it -> changed.remove(it.property()));
        changed.removeIf(
                it -> last.parsed.ignored.contains(it) || next.parsed.ignored.contains(it));
        LOG.log(changed.isEmpty() ? DEBUG : INFO, "The configuration has changed: " + changed);
        next.parsed.ignored.stream()
                .filter(it -> !last.parsed.ignored.contains(it))
                .forEach(ChangeReport::warnOfIgnored);
        next.difference(last).stream()
                .filter(next::isOverridden)
                .forEach(it ->
                        LOG.log(
                                WARNING,
                                "The change of "
                                        + it
                                        + " has no effect: an argument, a variable or a file overrides it."));
    }

    /// Updates the health details, and logs the keys that are new there or have changed again.
    List<Outdated> outdated(ConfigSource applied, Set<String> changed) {
        List<Outdated> outdated = refresh.outdated(applied);
        Map<String, Set<String>> waiting = new TreeMap<>();
        Set<String> news = new TreeSet<>();
        for (Outdated it : outdated) {
            for (String key : it.keys()) {
                waiting.computeIfAbsent(key, any -> new TreeSet<>()).add(it.bean());
                if (changed.contains(it.property()) || !restartRequired.containsKey(key)) {
                    news.add(key);
                }
            }
        }
        news.forEach(key ->
                LOG.log(
                        WARNING,
                        "The change of {0} waits for a restart of this instance, because {1} cannot follow it.",
                        key,
                        waiting.get(key)));
        restartRequired = waiting;
        return outdated;
    }

    private static void warnOfIgnored(String property) {
        LOG.log(WARNING, property + " is ignored: that property cannot come from the store.");
    }
}
