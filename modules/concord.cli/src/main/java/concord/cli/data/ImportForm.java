package concord.cli.data;

import concord.cli.keys.ValueArgument;
import concord.core.Key;
import concord.core.Value;
import concord.json.JsonFields;
import concord.json.JsonSlice;
import concord.json.PutFields;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/// The format of an imported entry, detected from its fields.
enum ImportForm {
    /// The output of `export`, `list -o json` and the HTTP API.
    CONCORD(""),
    /// A field of a plain object, such as a configuration file.
    OBJECT("as a plain object: each field is a key"),
    /// The output of `etcdctl get -w json`, with key and value in base64.
    ETCD("as an etcd export: keys and values were decoded; for etcd's clients, use --raw"),
    /// The output of `consul kv export`, with the value in base64.
    CONSUL("as a Consul export: values were decoded");

    private final String told;

    ImportForm(String told) {
        this.told = told;
    }

    /// Returns the notice to print for this format; empty for Concord's own.
    String told() {
        return told;
    }

    static ImportForm of(JsonFields entry) {
        if (entry.has("mod_revision")) {
            return ETCD;
        }
        return entry.has("flags") && !entry.has("revision") ? CONSUL : CONCORD;
    }

    Key key(JsonFields entry) {
        String key = entry.required("key").text();
        boolean isBase64 = this == ETCD || isBase64(entry, "key_encoding");
        return isBase64 ? Key.of(Base64.getDecoder().decode(key)) : Key.of(key);
    }

    /// @param raw whether a base64 value of etcd or Consul stays bytes
    Value value(JsonFields entry, boolean raw) {
        if (raw && this != CONCORD) {
            return Value.raw(
                    Base64.getDecoder()
                            .decode(entry.given("value").map(JsonSlice::text).orElse("")));
        }
        return this == CONCORD
                ? PutFields.value(entry)
                : entry.given("value").map(it -> decoded(it.text())).orElseGet(() -> Value.of(""));
    }

    /// Decodes a value as JSON, else as a string, else as raw bytes.
    private static Value decoded(String base64) {
        byte[] bytes = Base64.getDecoder().decode(base64);
        try {
            return ValueArgument.jsonOrText(
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Value.raw(bytes);
        }
    }

    private static boolean isBase64(JsonFields entry, String name) {
        Optional<JsonSlice> encoding = entry.optional(name);
        if (encoding.isPresent() && !encoding.get().text().equals("base64")) {
            throw encoding.get().refused("can only be \"base64\"");
        }
        return encoding.isPresent();
    }
}
