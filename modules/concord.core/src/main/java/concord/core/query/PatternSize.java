package concord.core.query;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Bounds the number of instructions that RE2/J compiles a pattern to. It writes out each counted
/// repeat and has no limit of its own, so 23 characters can ask for a billion.
///
/// The result for a malformed pattern means nothing; compiling refuses it before it expands.
final class PatternSize {

    /// Far above any limit, and far from overflowing.
    private static final long HUGE = 1L << 40;

    /// The instructions of an empty program.
    private static final int BASE = 3;

    /// The next piece of RE2's syntax. Whatever has no name here matches one character or position.
    private static final Pattern TOKEN =
            Pattern.compile(
                    """
                    \\\\Q(?<quoted>.*?)(?:\\\\E|\\z)
                    | \\\\[xpP]\\{[^}]*+}
                    | \\\\.
                    | (?<set>\\[)
                    | (?<flags>\\(\\?[a-zA-Z-]*+\\))
                    | (?<open>\\((?:\\?[^:>]*+[:>])?)
                    | (?<close>\\))
                    | (?<or>\\|)
                    | (?<repeat>[*+?] | \\{(?<min>0|[1-9]\\d{0,8})(?:,(?<max>0|[1-9]\\d{0,8})?)?})\\??
                    | .
                    """,
                    Pattern.COMMENTS | Pattern.DOTALL);

    /// One character of a class, with all digits of its escape: a digit that was left over would
    /// begin a range, and so move the end of the class.
    private static final String CHARACTER = "(?:\\\\x(?:\\{[^}]*+}|..) | \\\\[0-7]{1,3} | \\\\?.)";

    /// A member of a character class: a named class, or one character or a range of them.
    private static final Pattern MEMBER =
            Pattern.compile(
                    """
                    \\[:.*?:] | \\\\[pP](?:\\{[^}]*+}|.) | \\\\[dDsSwW] | %1$s (?:-(?!]) %1$s)?
                    """
                            .formatted(CHARACTER),
                    Pattern.COMMENTS | Pattern.DOTALL);

    private PatternSize() {}

    static long of(String pattern) {
        Deque<Long> outer = new ArrayDeque<>();
        long before = 0; // the size of the innermost open group, without its last piece
        long last = 0; // the size of the piece that a repeat would apply to
        Matcher token = TOKEN.matcher(pattern);
        for (int at = 0; token.find(at); ) {
            at = token.group("set") == null ? token.end() : endOfSet(pattern, token.end());
            String quoted = token.group("quoted");
            if (token.group("repeat") != null) {
                last = Math.min(HUGE, repeated(last, token.group("min"), token.group("max")));
            } else if (token.group("open") != null) {
                outer.push(before + last);
                before = 0;
                last = 0;
            } else if (token.group("close") != null && !outer.isEmpty()) {
                last = before + last + 3;
                before = outer.pop();
            } else if (token.group("or") != null) {
                before += last + 2;
                last = 0;
            } else if (token.group("flags") == null && !"".equals(quoted)) {
                before += last + (quoted == null ? 0 : quoted.length() - 1);
                last = 1;
            }
        }
        return BASE + before + last;
    }

    private static long repeated(long size, @Nullable String min, @Nullable String max) {
        long required = min == null ? 1 : Math.clamp(Long.parseLong(min), 1, 1_001);
        long optional = max == null ? 0 : Math.clamp(Long.parseLong(max) - required, 0, 1_001);
        return required * size + optional * (size + 1) + 2;
    }

    /// The position after the class that begins before `from`. Its first member may be a `]`.
    private static int endOfSet(String pattern, int from) {
        Matcher member = MEMBER.matcher(pattern);
        int at = pattern.startsWith("^", from) ? from + 1 : from;
        while (member.find(at)) {
            at = member.end();
            if (pattern.startsWith("]", at)) {
                return at + 1;
            }
        }
        return pattern.length();
    }
}
