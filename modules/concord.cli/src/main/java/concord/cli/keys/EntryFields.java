package concord.cli.keys;

import com.fasterxml.jackson.core.JsonGenerator;
import concord.core.Entry;
import concord.core.Key;
import concord.json.EntryJson;
import concord.json.JsonOutput;

/// Entries as fields of JSON, as HTTP has them, with when they expire.
public final class EntryFields {

    private EntryFields() {}

    /// Writes all of an entry.
    public static void write(JsonGenerator json, Entry entry) {
        EntryJson.kept(JsonOutput.over(json), entry, true, true);
    }

    /// Writes an entry without its key.
    static void content(JsonGenerator json, Entry entry) {
        EntryJson.kept(JsonOutput.over(json), entry, false, true);
    }

    /// Writes an entry without its value.
    static void withoutValue(JsonGenerator json, Entry entry) {
        EntryJson.kept(JsonOutput.over(json), entry, true, false);
    }

    /// Writes a key under a name.
    public static void key(JsonGenerator json, String name, Key key) {
        EntryJson.key(JsonOutput.over(json), name, key);
    }
}
