package concord.core.value;

import concord.core.ConcordException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// The SHA-256 of a token's secret, which is the only form stored. A generated secret has 256
/// random bits, so a slow password hash would add nothing.
///
/// @param hex 64 hexadecimal digits
public record TokenHash(String hex) {

    /// The length of a hash in bytes.
    public static final int BYTES = 32;

    private static final int ID_DIGITS = 16;
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{64}");

    /// Validates the format.
    ///
    /// @throws ConcordException.InvalidRequest if it is malformed
    public TokenHash {
        if (!FORM.matcher(hex).matches()) {
            throw new ConcordException.InvalidRequest(
                    "a token hash must have 64 hexadecimal digits");
        }
    }

    /// Hashes a presented secret.
    public static TokenHash of(String secret) {
        return of(Sha256.of(secret.getBytes(StandardCharsets.UTF_8)));
    }

    /// The hash that has these bytes.
    public static TokenHash of(byte[] bytes) {
        return new TokenHash(HexFormat.of().formatHex(bytes));
    }

    /// The bytes.
    public byte[] bytes() {
        return HexFormat.of().parseHex(hex);
    }

    /// Returns the token id. As a prefix of the hash, it can be derived from the secret but does
    /// not reveal it.
    public String id() {
        return hex.substring(0, ID_DIGITS);
    }

    /// Compares two hashes in constant time.
    public boolean matches(TokenHash other) {
        return MessageDigest.isEqual(
                hex.getBytes(StandardCharsets.US_ASCII),
                other.hex.getBytes(StandardCharsets.US_ASCII));
    }
}
