package concord.core.value;

import java.util.regex.Pattern;

/// Removes token secrets from text. It depends on nothing, so that exceptions can use it.
public final class Redaction {

    /// The prefix of every generated secret.
    public static final String SECRET_PREFIX = "ccd_";

    /// Matches a secret, even a truncated one.
    private static final Pattern SECRET = Pattern.compile(SECRET_PREFIX + "[A-Za-z0-9_-]{8,}");

    private Redaction() {}

    /// Replaces each secret with `ccd_...`.
    public static String apply(String text) {
        return text.contains(SECRET_PREFIX)
                ? SECRET.matcher(text).replaceAll(SECRET_PREFIX + "...")
                : text;
    }
}
