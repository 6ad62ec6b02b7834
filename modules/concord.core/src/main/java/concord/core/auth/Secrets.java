package concord.core.auth;

import concord.core.Key;
import concord.core.value.Redaction;
import concord.core.value.TokenHash;
import java.nio.charset.StandardCharsets;

/// Handles token secrets that are passed by mistake as an id, in a key or in a name. A secret given
/// as an id resolves to its token, and secrets are redacted from all output.
public final class Secrets {

    /// The minimum length of an operator-supplied secret. All ids are shorter.
    private static final int CHOSEN_MIN = 32;

    private Secrets() {}

    /// Returns the id of a token, given its id or its secret.
    public static String id(String idOrSecret) {
        return idOrSecret.startsWith(Redaction.SECRET_PREFIX) || idOrSecret.length() >= CHOSEN_MIN
                ? TokenHash.of(idOrSecret).id()
                : idOrSecret;
    }

    /// Replaces each secret with `ccd_...`, so that the text is safe for logs, traces, audit trails
    /// and messages.
    public static String hidden(String text) {
        return Redaction.apply(text);
    }

    /// Redacts the secrets in a key, which may be binary.
    public static Key hidden(Key key) {
        // ISO 8859-1 maps bytes to characters one to one, which preserves all other bytes.
        String bytes = new String(key.bytes(), StandardCharsets.ISO_8859_1);
        String hidden = hidden(bytes);
        return hidden.equals(bytes) ? key : Key.of(hidden.getBytes(StandardCharsets.ISO_8859_1));
    }
}
