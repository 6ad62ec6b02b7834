package concord.core.query;

import concord.core.value.Json;
import concord.jackson.JsonParser;
import concord.jackson.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/// Extracts the fields of several indexes in one pass over a document, using a trie of their
/// pointers. Branches absent from the document cost nothing.
public final class IndexedFields {

    private final List<Pointer> pointers;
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
            Node next = fields.computeIfAbsent(token, absent -> new Node());
            int index = Pointer.index(token);
            if (index >= 0) {
                elements.put(index, next);
            }
            return next;
        }
    }

    /// The fields at some pointers.
    public IndexedFields(List<Pointer> pointers) {
        this.pointers = List.copyOf(pointers);
        for (int i = 0; i < pointers.size(); i++) {
            Node node = root;
            for (String token : pointers.get(i).tokens()) {
                node = node.next(token);
            }
            node.ends.add(i);
        }
    }

    /// How often a byte of a document is read at most: once, and again for each indexed field that
    /// lies within another.
    public int passes() {
        int most = 0;
        for (Pointer pointer : pointers) {
            Node node = root;
            int passes = node.ends.isEmpty() ? 0 : 1;
            for (String token : pointer.tokens()) {
                node = Objects.requireNonNull(node.fields.get(token));
                passes += node.ends.isEmpty() ? 0 : 1;
            }
            most = Math.max(most, passes);
        }
        return most;
    }

    /// Returns the [IndexedValues] for each pointer, in order.
    public List<List<byte[]>> of(byte[] json, int keyBytes) {
        List<List<byte[]>> found = none();
        try {
            each(json, keyBytes, (values, i) -> found.set(i, values));
        } catch (IOException malformed) { // as each index finds it when it is built alone
            for (int i = 0; i < found.size(); i++) {
                found.set(
                        i,
                        IndexedValues.of(json, pointers.get(i), keyBytes, IndexedValues.MAX_BYTES));
            }
        }
        return found;
    }

    /// Hands out the values of one field at a time, with the position of its pointer.
    ///
    /// @throws IOException if the document is malformed
    public void each(byte[] json, int keyBytes, ObjIntConsumer<List<byte[]>> found)
            throws IOException {
        try (JsonParser parser = Json.reader(json)) {
            new Pass(json, parser, keyBytes, found).find(root);
        }
    }

    /// Returns an empty result for each pointer.
    public List<List<byte[]>> none() {
        return new ArrayList<>(Collections.nCopies(pointers.size(), List.of()));
    }

    private static final class Pass {
        private final byte[] json;
        private final JsonParser parser;
        private final int keyBytes;
        private final ObjIntConsumer<List<byte[]>> found;

        /// Of two fields with one name, a pointer refers to the first.
        private final Set<Node> seen = new HashSet<>();

        Pass(byte[] json, JsonParser parser, int keyBytes, ObjIntConsumer<List<byte[]>> found) {
            this.json = json;
            this.parser = parser;
            this.keyBytes = keyBytes;
            this.found = found;
        }

        /// Consumes the parser's current value.
        void find(@Nullable Node node) throws IOException {
            if (node == null || !seen.add(node)) {
                parser.skipChildren();
            } else if (node.ends.isEmpty()) {
                descend(node);
            } else {
                List<byte[]> values = values(node);
                node.ends.forEach(i -> found.accept(values, i));
            }
        }

        private List<byte[]> values(Node node) throws IOException {
            if (node.fields.isEmpty() || !parser.currentToken().isStructStart()) {
                return IndexedValues.of(json, parser, keyBytes);
            }
            // Both the value and a nested field are indexed.
            int start = (int) parser.currentTokenLocation().getByteOffset();
            descend(node);
            byte[] part =
                    Arrays.copyOfRange(json, start, (int) parser.currentLocation().getByteOffset());
            try (JsonParser whole = Json.reader(part)) {
                return IndexedValues.of(part, whole, keyBytes);
            }
        }

        private void descend(Node node) throws IOException {
            if (parser.currentToken() == JsonToken.START_OBJECT && !node.fields.isEmpty()) {
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    Node next = node.fields.get(parser.currentName());
                    parser.nextToken();
                    find(next);
                }
            } else if (parser.currentToken() == JsonToken.START_ARRAY && !node.elements.isEmpty()) {
                for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
                    find(node.elements.get(i));
                }
            } else {
                parser.skipChildren();
            }
        }
    }
}
