package concord.core.query;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import concord.core.value.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Extracts the fields of several indexes in one pass over a document, using a trie of their
/// pointers. Branches absent from the document cost nothing.
public final class IndexedFields {

    private final int count;
    private final Node root = new Node();

    /// A node of the trie.
    private static final class Node {

        /// The children by field name.
        private final Map<String, Node> fields = new HashMap<>();

        /// The children whose names are also array indexes.
        private final Map<Integer, Node> elements = new HashMap<>();

        /// Which pointers end here.
        private final List<Integer> ends = new ArrayList<>();

        private Node next(String token) {
            Node next = fields.computeIfAbsent(token, _ -> new Node());
            int index = Pointer.index(token);
            if (index >= 0) {
                elements.put(index, next);
            }
            return next;
        }
    }

    /// The fields at some pointers.
    public IndexedFields(List<Pointer> pointers) {
        this.count = pointers.size();
        for (int i = 0; i < count; i++) {
            Node node = root;
            for (String token : pointers.get(i).tokens()) {
                node = node.next(token);
            }
            node.ends.add(i);
        }
    }

    /// Returns the result of [Canonical#indexed] for each pointer, in order.
    public List<List<byte[]>> of(byte[] json) {
        List<List<byte[]>> found = none();
        try (JsonParser parser = Json.reader(json)) {
            find(root, json, parser, found);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /// Returns an empty result for each pointer.
    public List<List<byte[]>> none() {
        List<List<byte[]>> none = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            none.add(List.of());
        }
        return none;
    }

    /// Consumes the parser's current value.
    private static void find(Node node, byte[] json, JsonParser parser, List<List<byte[]>> found)
            throws IOException {
        if (node.ends.isEmpty()) {
            descend(node, json, parser, found);
            return;
        }
        List<byte[]> values;
        if (node.fields.isEmpty() || !parser.currentToken().isStructStart()) {
            values = Canonical.indexed(parser);
        } else { // both the value and a nested field are indexed
            int start = (int) parser.currentTokenLocation().getByteOffset();
            descend(node, json, parser, found);
            int end = (int) parser.currentLocation().getByteOffset();
            try (JsonParser whole = Json.reader(Arrays.copyOfRange(json, start, end))) {
                values = Canonical.indexed(whole);
            }
        }
        node.ends.forEach(i -> found.set(i, values));
    }

    private static void descend(Node node, byte[] json, JsonParser parser, List<List<byte[]>> found)
            throws IOException {
        if (parser.currentToken() == JsonToken.START_OBJECT && !node.fields.isEmpty()) {
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                Node next = node.fields.get(parser.currentName());
                parser.nextToken();
                if (next != null) {
                    find(next, json, parser, found);
                } else {
                    parser.skipChildren();
                }
            }
        } else if (parser.currentToken() == JsonToken.START_ARRAY && !node.elements.isEmpty()) {
            for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
                Node next = node.elements.get(i);
                if (next != null) {
                    find(next, json, parser, found);
                } else {
                    parser.skipChildren();
                }
            }
        } else {
            parser.skipChildren();
        }
    }
}
