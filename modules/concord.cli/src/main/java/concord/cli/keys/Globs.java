package concord.cli.keys;

import concord.cli.command.Call;
import concord.cli.shell.UsageException;
import java.util.Optional;
import java.util.regex.Pattern;

/// Detects glob wildcards, which users know from shells, Redis and ACLs. Concord has none: a prefix
/// is literal, and a pattern is a regular expression.
public final class Globs {

    /// Literal text with a `*`, which as a regular expression repeats only the last character.
    private static final Pattern GLOB = Pattern.compile("(?=.*[^.]\\*)[^\\\\()\\[\\]{}|^$+]+");

    private Globs() {}

    /// Warns if a prefix ends with `*`.
    public static void explain(Call call, String prefix) {
        if (prefix.endsWith("*")) {
            call.shell()
                    .terminal()
                    .complain(
                            "'*' is not a wildcard in a prefix: '"
                                    + prefix
                                    + "' matches a literal '*'; did you mean '"
                                    + prefix.substring(0, prefix.length() - 1)
                                    + "'?");
        }
    }

    /// Warns if a prefix ends with `*` and matched no key.
    public static void explainIfNone(Call call, Optional<String> prefix, long matches) {
        if (matches == 0) {
            prefix.ifPresent(it -> explain(call, it));
        }
    }

    /// Guards a delete against a pattern that was evidently meant as a glob.
    ///
    /// @throws UsageException if the pattern looks like a glob
    static void check(String pattern) {
        if (GLOB.matcher(pattern).matches()) {
            int star = pattern.indexOf('*');
            String instead =
                    star == pattern.length() - 1
                            ? "To match a prefix, use --prefix " + pattern.substring(0, star)
                            : "Use .* for any text, and ^ and $ for the ends of the key";
            throw new UsageException(
                    "the pattern is a regular expression, so '"
                            + pattern
                            + "' matches anywhere in a key. "
                            + instead
                            + ". To delete by this expression, write it as ("
                            + pattern
                            + ")");
        }
    }
}
