package concord.cli.remote;

import java.util.regex.Pattern;

/// Stars as shells, Redis and lists of permissions have them, and Concord has not: a prefix is what
/// keys begin with, and a pattern is a regular expression.
final class Globs {

    /// Words and slashes, with a star at the end that would repeat only the last letter.
    private static final Pattern GLOB = Pattern.compile("[\\w/:.-]*[\\w/]\\*");

    private Globs() {}

    /// Says what a prefix means that ends with a star.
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

    /// Refuses to delete by a pattern that is surely meant otherwise.
    ///
    /// @throws UsageException when it is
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
