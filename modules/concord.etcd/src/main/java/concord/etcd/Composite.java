package concord.etcd;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A response with one field whose messages may be made while it is sent. A generated message would
/// hold them all, which for a range is a copy of the store.
final class Composite extends AbstractMessage {

    private final Message rest;
    private final FieldDescriptor field;
    private final List<? extends Message> parts;
    private final int size;

    /// @param rest the other fields
    /// @param parts the content of the field; one message unless it is repeated
    /// @param partsBytes their encoded size, with tags and lengths
    Composite(Message rest, int number, List<? extends Message> parts, long partsBytes) {
        this.rest = rest;
        this.field = rest.getDescriptorForType().findFieldByNumber(number);
        this.parts = parts;
        long bytes = rest.getSerializedSize() + partsBytes;
        if (bytes > Integer.MAX_VALUE - Long.BYTES) {
            throw EtcdError.other(
                    Code.RESOURCE_EXHAUSTED,
                    "the response would exceed 2 GiB; read the range in pages");
        }
        this.size = (int) bytes;
    }

    static Message of(Message rest, int number, List<? extends Message> parts) {
        long bytes = 0;
        for (Message part : parts) {
            bytes += CodedOutputStream.computeMessageSize(number, part);
        }
        return new Composite(rest, number, parts, bytes);
    }

    @Override
    public int getSerializedSize() {
        return size;
    }

    @Override
    public void writeTo(CodedOutputStream output) throws IOException {
        rest.writeTo(output);
        for (Message part : parts) {
            output.writeMessage(field.getNumber(), part);
        }
    }

    @Override
    public Map<FieldDescriptor, Object> getAllFields() {
        Map<FieldDescriptor, Object> fields = new TreeMap<>(rest.getAllFields());
        if (!parts.isEmpty()) {
            fields.put(field, getField(field));
        }
        return fields;
    }

    @Override
    public boolean hasField(FieldDescriptor asked) {
        return asked.equals(field) || rest.hasField(asked);
    }

    @Override
    public Object getField(FieldDescriptor asked) {
        if (!asked.equals(field)) {
            return rest.getField(asked);
        }
        return field.isRepeated() ? parts : parts.getFirst();
    }

    @Override
    public int getRepeatedFieldCount(FieldDescriptor asked) {
        return ((List<?>) getField(asked)).size();
    }

    @Override
    public Object getRepeatedField(FieldDescriptor asked, int index) {
        return ((List<?>) getField(asked)).get(index);
    }

    @Override
    public Descriptor getDescriptorForType() {
        return rest.getDescriptorForType();
    }

    @Override
    public UnknownFieldSet getUnknownFields() {
        return rest.getUnknownFields();
    }

    @Override
    public Message getDefaultInstanceForType() {
        return rest.getDefaultInstanceForType();
    }

    @Override
    public Parser<? extends Message> getParserForType() {
        return rest.getParserForType();
    }

    @Override
    public Message.Builder newBuilderForType() {
        return rest.newBuilderForType();
    }

    @Override
    public Message.Builder toBuilder() {
        throw new UnsupportedOperationException("this response is only sent");
    }
}
