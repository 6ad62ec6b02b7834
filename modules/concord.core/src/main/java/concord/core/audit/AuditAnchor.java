package concord.core.audit;

import concord.core.ConcordException;
import java.util.regex.Pattern;

/// A checkpoint in the hash chain: the sequence number and hash of one line.
///
/// @param sequence the sequence number; 0 denotes the position before the first line
/// @param hash the SHA-256, as 64 lower-case hexadecimal digits
public record AuditAnchor(long sequence, String hash) {

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18}):([0-9a-f]{64})");

    /// The position before the first line.
    public static final AuditAnchor GENESIS = new AuditAnchor(0, "0".repeat(64));

    /// Validates the sequence number and the hash.
    public AuditAnchor {
        if (sequence < 0 || !HASH.matcher(hash).matches()) {
            throw new ConcordException.InvalidRequest(
                    "an anchor is a sequence and 64 digits of lower case hexadecimal, not '"
                            + sequence
                            + ":"
                            + hash
                            + "'");
        }
    }

    /// Parses an anchor of the form `sequence:hash`.
    ///
    /// @throws ConcordException.InvalidRequest if it is malformed
    public static AuditAnchor parse(String text) {
        var matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new ConcordException.InvalidRequest(
                    "'"
                            + text
                            + "' is not an anchor: expected sequence:hash, as printed by verify");
        }
        return new AuditAnchor(Long.parseLong(matcher.group(1)), matcher.group(2));
    }

    @Override
    public String toString() {
        return sequence + ":" + hash;
    }
}
