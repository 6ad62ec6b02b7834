package concord.cli.etcd;

import concord.cli.config.Suggestion;
import concord.cli.config.YamlFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The flags of one invocation. Remembers which were read, so that the rest can be reported as
/// ignored, and collects errors, so that all are reported together.
final class Flags {

    private static final String VARIABLE_PREFIX = "ETCD_";

    /// The flags without which a member is standalone, or admits more callers.
    private static final Pattern GUARDING =
            Pattern.compile(
                    "initial-cluster(-state)?|config-file|.*(trusted-ca-file|cert-auth|cert-allowed-.*)");

    /// @param origin the flag, variable or line as the user knows it
    private record Given(String origin, String text) {}

    private final Map<String, Given> given = new TreeMap<>();
    private final Set<String> read = new HashSet<>();
    private final List<String> skipped = new ArrayList<>();
    private final Set<String> empty = new TreeSet<>();
    private final Set<String> faults = new LinkedHashSet<>();

    /// Parses a command line. The last of a repeated flag applies.
    Flags(List<String> arguments) {
        for (Iterator<String> words = arguments.iterator(); words.hasNext(); ) {
            String word = words.next();
            if (word.matches("(?s)--?[^-=].*")) {
                flag(word, words);
            } else if (!word.equals("--") || words.hasNext()) {
                faults.add(
                        "'"
                                + word
                                + "' is not a flag; there are no subcommands, and a boolean is"
                                + " written --flag or --flag=false");
                return;
            }
        }
    }

    private void flag(String word, Iterator<String> rest) {
        String[] parts = word.split("=", 2);
        String origin = parts[0];
        String name = FlagNames.canonical(origin.replaceFirst("--?", ""));
        if (!FlagNames.ALL.contains(name)) {
            List<String> all = FlagNames.ALL.stream().map(it -> "--" + it).sorted().toList();
            faults.add(
                    origin
                            + " is not a flag of etcd 3.4 to 3.6; "
                            + Suggestion.of("--" + name, all, "see 'concord etcd --help'"));
            // Whether the next word is its value is unknown, so nothing after it can be parsed.
            rest.forEachRemaining(_ -> {});
        } else if (parts.length == 2) {
            given.put(name, new Given(origin, parts[1]));
        } else if (FlagNames.SWITCHES.contains(name)) {
            given.put(name, new Given(origin, "true"));
        } else if (rest.hasNext()) {
            given.put(name, new Given(origin, rest.next()));
        } else {
            faults.add(origin + " needs a value");
        }
    }

    /// Adds the `ETCD_…` variables, which flags override. As in etcd, a configuration file replaces
    /// both, and unknown variables and keys are not errors.
    Flags complete(Map<String, String> environment) {
        given.forEach((name, flag) -> noteIfEmpty(name, flag.origin(), flag.text()));
        environment.forEach((variable, text) -> {
            if (variable.startsWith(VARIABLE_PREFIX)) {
                String words = variable.substring(VARIABLE_PREFIX.length()).replace('_', '-');
                String name = FlagNames.canonical(words.toLowerCase(Locale.ROOT));
                noteIfEmpty(name, variable, text);
                if (!text.isEmpty()) {
                    offer(name, variable, text);
                }
            }
        });
        value("config-file", Path::of).ifPresent(this::replaceWith);
        return this;
    }

    private void noteIfEmpty(String name, String origin, String text) {
        if (text.isEmpty() && GUARDING.matcher(name).matches()) {
            empty.add(origin + " is empty, so it counts as unset");
        }
    }

    /// Returns a warning for each flag and variable whose empty text may be a dangerous accident.
    List<String> emptyWarnings() {
        return List.copyOf(empty);
    }

    private void replaceWith(Path file) {
        unread().forEach(skipped::add);
        given.clear();
        new YamlFile(file, Set.of())
                .allowingRepeats()
                .read(
                        (line, key, text) ->
                                fileEntry(
                                        FlagNames.ofFileKey(key),
                                        file + ":" + line + " " + key,
                                        text),
                        (line, fault) ->
                                faults.add((line > 0 ? file + ":" + line : file) + ": " + fault));
    }

    /// The last of a repeated key applies.
    private void fileEntry(String name, String origin, String text) {
        Optional.ofNullable(given.remove(name)).map(Given::origin).ifPresent(skipped::add);
        if (FlagNames.SWITCHES.contains(name)) {
            // etcd reads YAML 1.1, which has more words for booleans.
            offer(
                    name,
                    origin,
                    text.replaceFirst("(?i)^(y|yes|on)$", "true")
                            .replaceFirst("(?i)^(n|no|off)$", "false"));
        } else if (name.equals("watch-progress-notify-interval") && text.matches("\\d+")) {
            offer(name, origin, text + "ns");
        } else if (!text.isEmpty()) {
            offer(name, origin, text);
        }
    }

    private void offer(String name, String origin, String text) {
        if (!FlagNames.ALL.contains(name)
                || given.putIfAbsent(name, new Given(origin, text)) != null) {
            skipped.add(origin);
        }
    }

    /// Returns a flag's text, unless it is absent or empty.
    Optional<String> text(String name) {
        if (!FlagNames.ALL.contains(name)) {
            throw new IllegalStateException(name + " is missing from FlagNames");
        }
        read.add(name);
        return Optional.ofNullable(given.get(name)).map(Given::text).filter(it -> !it.isEmpty());
    }

    /// Returns a flag's value. An [IllegalArgumentException] of the parser is recorded as an error.
    <T> Optional<T> value(String name, Function<String, T> parser) {
        Optional<String> text = text(name);
        try {
            return text.map(parser);
        } catch (IllegalArgumentException e) {
            refuse(name, "cannot use '" + text.orElseThrow() + "': " + e.getMessage());
            return Optional.empty();
        }
    }

    boolean isOn(String name) {
        return value(name, GoSyntax::bool).orElse(false);
    }

    /// Returns where a flag was given, for messages.
    String origin(String name) {
        Given flag = given.get(name);
        return flag == null ? "--" + name : flag.origin();
    }

    /// Records an error.
    void refuse(String name, String reason) {
        faults.add(origin(name) + ": " + reason);
    }

    List<String> faults() {
        return List.copyOf(faults);
    }

    /// Returns the origins of all that has no effect. Values are left out: some are passwords.
    List<String> ignored() {
        return Stream.concat(unread(), skipped.stream()).sorted().toList();
    }

    private Stream<String> unread() {
        return given.entrySet().stream()
                .filter(it -> !read.contains(it.getKey()))
                .map(it -> it.getValue().origin());
    }
}
