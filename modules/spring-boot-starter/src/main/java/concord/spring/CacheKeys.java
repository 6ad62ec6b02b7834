package concord.spring;

import concord.core.ConcordException;
import concord.core.Key;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ObjectUtils;
import org.springframework.util.SerializationUtils;

/// Turns the keys of a cache into keys of the store. Equal keys get the same one in every instance
/// and release, so that evictions reach their entries. Different keys with one text displace each
/// other, and [KeyDigest] tells them apart.
final class CacheKeys {

    private static final String DIGEST = "sha256:";

    /// Text that would pass for a key of another kind.
    private static final Pattern RESERVED = Pattern.compile("\\\\|\\[|SimpleKey \\[|" + DIGEST);

    /// Characters that would pass for the end of a part.
    private static final Pattern SEPARATOR = Pattern.compile("[\\\\,=\\[\\]{}]|^(?=null$)|^$");

    private CacheKeys() {}

    /// Returns the prefix followed by the key, or by its hash if that would be no valid key.
    static String of(String prefix, Object key) {
        String text = key instanceof CharSequence ? key.toString() : whole(key);
        if (key instanceof CharSequence && RESERVED.matcher(text).lookingAt()) {
            text = "\\" + text;
        }
        try {
            return Key.of(prefix + text).text().orElseThrow();
        } catch (ConcordException.InvalidKey e) {
            return prefix + digest(text);
        }
    }

    private static String whole(Object key) {
        return composite(key).orElseGet(() -> simple(key));
    }

    private static String part(@Nullable Object part) {
        return part == null
                ? "null"
                : composite(part)
                        .orElseGet(() -> SEPARATOR.matcher(simple(part)).replaceAll("\\\\$0"));
    }

    /// Equal sets and maps may differ in their order, so they are sorted.
    private static Optional<String> composite(Object key) {
        return Optional.ofNullable(
                switch (key) {
                    case SimpleKey arguments -> "SimpleKey " + part(field(arguments, "params"));
                    case Set<?> all -> join("[", all.stream().map(CacheKeys::part).sorted(), "]");
                    case Collection<?> all -> join("[", all.stream().map(CacheKeys::part), "]");
                    case Map<?, ?> map ->
                            join(
                                    "{",
                                    map.entrySet().stream()
                                            .map(it ->
                                                    part(it.getKey()) + "=" + part(it.getValue()))
                                            .sorted(),
                                    "}");
                    case Optional<?> optional ->
                            optional.map(it -> "Optional[" + part(it) + "]")
                                    .orElse("Optional.empty");
                    case Record record -> record(record);
                    default ->
                            key.getClass().isArray()
                                    ? part(Arrays.asList(ObjectUtils.toObjectArray(key)))
                                    : null;
                });
    }

    /// A record with a `toString` of its own may hide a secret there, so it is hashed.
    private static String record(Record record) {
        String text = components(record, CacheKeys::part);
        return components(record, String::valueOf).equals(record.toString()) ? text : digest(text);
    }

    private static String components(Record record, Function<@Nullable Object, String> show) {
        return join(
                record.getClass().getSimpleName() + "[",
                Stream.of(record.getClass().getRecordComponents())
                        .map(it -> it.getName() + "=" + show.apply(field(record, it.getName()))),
                "]");
    }

    private static String join(String open, Stream<String> parts, String close) {
        return parts.collect(Collectors.joining(", ", open, close));
    }

    static @Nullable Object field(Object owner, String name) {
        return new DirectFieldAccessor(owner).getPropertyValue(name);
    }

    /// The inherited `toString` shows only a hash code, which different keys may share.
    private static String simple(Object key) {
        if (!hasInheritedText(key)) {
            return key.toString();
        }
        if (!(key instanceof Serializable)) {
            throw new IllegalArgumentException(
                    key.getClass().getName()
                            + " cannot be a cache key: give it a toString that tells keys apart, or make it Serializable");
        }
        return digest(Objects.requireNonNull(SerializationUtils.serialize(key)));
    }

    static boolean hasInheritedText(Object key) {
        return key.toString()
                .equals(key.getClass().getName() + "@" + Integer.toHexString(key.hashCode()));
    }

    private static String digest(String text) {
        ByteBuffer chars = ByteBuffer.allocate(Character.BYTES * text.length());
        chars.asCharBuffer().put(text);
        return digest(chars.array());
    }

    private static String digest(byte[] bytes) {
        return DIGEST + HexFormat.of().formatHex(sha256().digest(bytes));
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
