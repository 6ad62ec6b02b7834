package concord.cli.doctor;

import concord.core.Setting;
import concord.core.Settings;
import concord.tls.TlsFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/// The member's configuration. Settings of optional modules are looked up by name, because the
/// command line does not depend on those modules.
///
/// @param settings the effective settings
/// @param known all settings
/// @param file resolves paths against the working directory
record MemberConfiguration(Settings settings, List<Setting<?>> known, UnaryOperator<Path> file) {

    /// Returns the value of a setting, or empty if no linked module defines it.
    <T> Optional<T> get(String name, Class<T> type) {
        return known.stream()
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .map(setting -> type.cast(settings.get(setting)));
    }

    /// Returns an integer setting, or empty for a keyword such as `metrics.port: http`.
    Optional<Integer> number(String name) {
        return get(name, Object.class)
                .flatMap(value ->
                        switch (value) {
                            case Integer number -> Optional.of(number);
                            case OptionalInt number when number.isPresent() ->
                                    Optional.of(number.getAsInt());
                            default -> Optional.empty();
                        });
    }

    String text(String name) {
        return get(name, String.class).orElse("");
    }

    boolean flag(String name) {
        return get(name, Boolean.class).orElse(false);
    }

    long bytes(String name) {
        return get(name, Long.class).orElse(0L);
    }

    /// Returns a file setting, if set.
    Optional<TlsFile> file(String name) {
        return get(name, Path.class)
                .filter(path -> !path.toString().isEmpty())
                .map(path -> new TlsFile(name, file.apply(path)));
    }

    Path data() {
        return file.apply(settings.get(Settings.DATA_DIR)).toAbsolutePath().normalize();
    }

    /// Whether the member has peers, and therefore a Raft port.
    boolean isAmongOthers() {
        return !text("cluster.members").isEmpty()
                || get("cluster.discovery", Object.class)
                        .filter(kind -> !kind.toString().equalsIgnoreCase("static"))
                        .isPresent();
    }
}
