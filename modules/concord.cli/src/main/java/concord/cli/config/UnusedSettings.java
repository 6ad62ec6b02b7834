package concord.cli.config;

import concord.core.Setting;
import concord.core.Settings;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds settings of features that are off by default and were not turned on.

final class UnusedSettings {

    /// @param settings a regular expression for the names of the feature's settings
    /// @param toggle the setting that turns it on
    /// @param off the values of that setting that leave it off
    private record Feature(String settings, String toggle, List<String> off) {

        Stream<String> warnings(List<Setting<?>> known, Settings given) {
            return known.stream()
                    .filter(it -> it.name().equals(toggle))
                    .flatMap(
                            it -> off.stream().filter(text -> given.get(it).equals(it.parse(text))))
                    .flatMap(value ->
                            changed(known, given)
                                    .map(name ->
                                            "%s has no effect while %s is %s"
                                                    .formatted(name, toggle, value)));
        }

        private Stream<String> changed(List<Setting<?>> known, Settings given) {
            return known.stream()
                    .filter(it -> !given.get(it).equals(it.defaultValue()))
                    .map(Setting::name)
                    .filter(name -> name.matches(settings));
        }
    }

    private static final String AUTOPILOT = "cluster.autopilot";

    private static final List<Feature> FEATURES =
            List.of(
                    new Feature("audit\\..*", "audit.enabled", List.of("false")),
                    new Feature("tracing\\..*", "tracing.enabled", List.of("false")),
                    new Feature(
                            "cluster\\.dns-name",
                            "cluster.discovery",
                            List.of("static", "multicast", "custom")),
                    new Feature(
                            "cluster\\.multicast-group",
                            "cluster.discovery",
                            List.of("static", "dns", "custom")),
                    new Feature(
                            "cluster\\.(voters|zone|replace-after)", AUTOPILOT, List.of("false")));

    /// The autopilot uses the secret with every kind of discovery.
    private static final Feature SECRET =
            new Feature(
                    "cluster\\.(previous-)?secret(-file)?",
                    "cluster.discovery",
                    List.of("static", "dns"));

    /// `etcd.urls` turns it on too.
    private static final Feature ETCD = new Feature("etcd\\..*", "etcd.port", List.of("off"));

    private UnusedSettings() {}

    /// Returns a warning for each such setting that differs from its default.
    static List<String> warnings(List<Setting<?>> known, Settings given) {
        Predicate<String> isDefault =
                name ->
                        known.stream()
                                .filter(it -> it.name().equals(name))
                                .allMatch(it -> given.get(it).equals(it.defaultValue()));
        return Stream.of(
                        FEATURES.stream(),
                        Stream.of(ETCD).filter(_ -> isDefault.test("etcd.urls")),
                        Stream.of(SECRET).filter(_ -> isDefault.test(AUTOPILOT)))
                .flatMap(features -> features)
                .flatMap(feature -> feature.warnings(known, given))
                .toList();
    }
}
