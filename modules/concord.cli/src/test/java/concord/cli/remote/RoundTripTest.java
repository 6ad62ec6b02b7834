package concord.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Entry;
import concord.core.Get;
import concord.core.Got;
import concord.core.Key;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Random entries survive being written as JSON and read again.
class RoundTripTest {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int[] CHARACTERS = "a/\"\\\n\0 é€😀\u2028".codePoints().toArray();

    private final Random random = new Random(SEED);

    @Test
    void an_entry_is_read_as_it_was_written() throws IOException {
        for (int i = 0; i < 1_000; i++) {
            Entry entry = entry();
            Txn txn = Txn.of(Get.of(entry.key()));
            var result = new TxnResult(true, i, List.of(new Got(Optional.of(entry))));
            var out = new ByteArrayOutputStream();

            JsonOutput.write(out, json -> TxnFields.write(json, txn, result, EntryJson::kept));

            JsonFields body = JsonFields.read(out.toByteArray(), "the result", "");
            JsonSlice response = body.required("responses").list().getFirst();
            JsonSlice got = response.object("").required("get");
            assertEquals(entry, read(got.object("").required("entry").object("")), "seed " + SEED);
        }
    }

    private static Entry read(JsonFields fields) {
        String key = fields.required("key").text();
        boolean isEncoded = fields.given("key_encoding").isPresent();
        return new Entry(
                Key.of(isEncoded ? Base64.getDecoder().decode(key) : key.getBytes(UTF_8)),
                PutFields.value(fields),
                fields.required("create_revision").integer(),
                fields.required("revision").integer(),
                fields.required("version").integer(),
                fields.given("expires_at").map(it -> Instant.parse(it.text())),
                fields.given("lease").stream().mapToLong(JsonSlice::integer).findAny());
    }

    private Entry entry() {
        int lifetime = random.nextInt(3);
        return new Entry(
                random.nextBoolean() ? Key.of(text()) : Key.of(bytes(64)),
                random.nextBoolean() ? Value.json(json()) : Value.raw(bytes(20_000)),
                number(),
                number(),
                number(),
                lifetime == 1
                        ? Optional.of(Instant.ofEpochMilli(random.nextLong(1L << 42)))
                        : Optional.empty(),
                lifetime == 2 ? OptionalLong.of(number()) : OptionalLong.empty());
    }

    private String json() {
        return switch (random.nextInt(6)) {
            case 0 -> "null";
            case 1 -> Boolean.toString(random.nextBoolean());
            case 2 -> new BigInteger(100, random) + ".10";
            case 3 -> "[" + json() + "," + json() + "]";
            case 4 -> "{" + Value.of(text()) + ":" + json() + "}";
            default -> Value.of(text()).toString();
        };
    }

    private long number() {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    private String text() {
        int[] text =
                random.ints(random.nextInt(1, 20), 0, CHARACTERS.length)
                        .map(i -> CHARACTERS[i])
                        .toArray();
        return new String(text, 0, text.length);
    }

    private byte[] bytes(int bound) {
        byte[] bytes = new byte[random.nextInt(1, bound)];
        random.nextBytes(bytes);
        return bytes;
    }
}
