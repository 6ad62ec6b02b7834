package concord.web.http;

import java.util.Comparator;
import java.util.Optional;

/// A route path with at most one parameter. `{name}` matches one segment; `{name...}` also matches
/// slashes. Paths are matched without decoding or normalization, because `//`, `..` and a trailing
/// `/` can be part of a key.
///
/// @param text the whole template
/// @param before the literal text before the parameter, or the whole path
/// @param parameter the kind of parameter
/// @param after the literal text after the parameter
public record PathTemplate(String text, String before, Parameter parameter, String after) {

    /// Sorts more specific templates first.
    static final Comparator<PathTemplate> PARTICULAR_FIRST =
            Comparator.comparing(PathTemplate::parameter)
                    .thenComparing(PathTemplate::literalLength, Comparator.reverseOrder());

    /// The kinds of parameter, from most to least specific.
    public enum Parameter {
        /// No parameter.
        NONE,
        /// One non-empty segment.
        SEGMENT,
        /// Any text, possibly empty.
        REST
    }

    /// Parses a template such as `/kv/{key...}`.
    static PathTemplate of(String text) {
        int open = text.indexOf('{');
        if (open < 0) {
            return new PathTemplate(text, text, Parameter.NONE, "");
        }
        int close = text.indexOf('}', open);
        boolean rest = text.startsWith("...", close - 3);
        return new PathTemplate(
                text,
                text.substring(0, open),
                rest ? Parameter.REST : Parameter.SEGMENT,
                text.substring(close + 1));
    }

    /// Returns the template in OpenAPI syntax, where any parameter may contain encoded slashes.
    @Override
    public String toString() {
        return text.replace("...}", "}");
    }

    /// Returns the raw parameter if `path` matches. A template without a parameter yields `""`.
    Optional<String> match(String path) {
        if (path.length() < literalLength() || !path.startsWith(before) || !path.endsWith(after)) {
            return Optional.empty();
        }
        String middle = path.substring(before.length(), path.length() - after.length());
        boolean fits =
                switch (parameter) {
                    case NONE -> middle.isEmpty();
                    case SEGMENT -> !middle.isEmpty() && middle.indexOf('/') < 0;
                    case REST -> true;
                };
        return fits ? Optional.of(middle) : Optional.empty();
    }

    /// Whether this is a sub-resource of a `{rest...}` path, such as `/kv/{key...}/ttl`.
    boolean isSubResource() {
        return parameter == Parameter.REST && !after.isEmpty();
    }

    private int literalLength() {
        return before.length() + after.length();
    }
}
