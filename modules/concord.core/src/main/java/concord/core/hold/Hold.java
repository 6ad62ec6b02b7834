package concord.core.hold;

import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Txn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A lock or a leadership that a caller of a server holds. Its text, `KEY@TOKEN`, is all that any
/// member needs to renew or release it.
///
/// With the TTL in the key's name, no late request can shorten a hold.
///
/// @param token the key's create revision, which is the fencing token
public record Hold(Key key, Duration ttl, long token) {

    private static final Pattern TEXT = Pattern.compile("(.+)@([1-9]\\d{0,17})", Pattern.DOTALL);

    /// Reads the text of a hold.
    ///
    /// @throws ConcordException.InvalidRequest if it is none
    public static Hold parse(String text) {
        Matcher parts = TEXT.matcher(text);
        Optional<Duration> ttl = parts.matches() ? Layout.ttlIn(parts.group(1)) : Optional.empty();
        if (ttl.isEmpty()) {
            throw new ConcordException.InvalidRequest(
                    "one of the holds is malformed; pass the field 'hold' of a grant unchanged");
        }
        return new Hold(Key.of(parts.group(1)), ttl.get(), Long.parseLong(parts.group(2)));
    }

    /// Returns the text of each hold.
    public static List<String> texts(List<Hold> holds) {
        return holds.stream().map(Hold::toString).toList();
    }

    Txn fence() {
        return Fence.of(key, token);
    }

    @Override
    public String toString() {
        return key + "@" + token;
    }
}
