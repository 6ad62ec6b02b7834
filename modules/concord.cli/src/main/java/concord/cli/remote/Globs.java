package concord.cli.remote;

import java.util.regex.Pattern;

/// Detects glob wildcards, which users know from shells, Redis and ACLs. Concord has none: a prefix
/// is literal, and a pattern is a regular expression.
final class Globs {

    /// A path with a trailing `*`, which as a regular expression repeats only the last character.
    private static final Pattern GLOB = Pattern.compile("[\\w/:.-]*[\\w/]\\*");

    private Globs() {}

    /// Warns if a prefix ends with `*`.
    static void explain(Call call, String prefix) {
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

    /// Guards a delete against a pattern that was evidently meant as a glob.
    ///
    /// @throws UsageException if the pattern looks like a glob
    static void check(String pattern) {
        if (GLOB.matcher(pattern).matches()) {
            String start = pattern.substring(0, pattern.length() - 1);
            throw new UsageException(
                    "the pattern is a regular expression, so '"
                            + pattern
                            + "' matches anywhere in a key. To match a prefix, use --prefix "
                            + start
                            + ". To delete by this expression, write it as ("
                            + pattern
                            + ")");
        }
    }
}
