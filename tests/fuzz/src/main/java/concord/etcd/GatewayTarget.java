package concord.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import concord.core.ConcordException;
import concord.etcd.pb.RangeRequest;
import concord.etcd.pb.TxnRequest;
import concord.etcd.pb.WatchRequest;
import concord.fuzz.Inputs;
import concord.fuzz.Target;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The JSON of etcd's gateway. Each message that is read equals the one read from its own JSON.
public final class GatewayTarget implements Target {

    private static final List<Message> TYPES =
            List.of(
                    TxnRequest.getDefaultInstance(),
                    RangeRequest.getDefaultInstance(),
                    WatchRequest.getDefaultInstance());

    private static final List<String> SEEDS =
            List.of(
                    """
                    {"compare":[{"result":"LESS","target":2,"key":"YQ==","mod_revision":"7"}],
                     "success":[{"requestPut":{"key":"YQ==","value":"-_8=","lease":-1}}],
                     "failure":[{"request_txn":{"success":[{"request_delete_range":{"key":"YQ=="}}]}}]}
                    """,
                    """
                    {"key":"YQ==","range_end":"AA==","limit":3,"sort_order":"DESCEND",
                     "keys_only":true,"revision":null,"unknown":[{}]}
                    """,
                    """
                    {"create_request":{"key":"YQ==","filters":["NOPUT",1],"prev_kv":true}}
                    {"cancel_request":{"watch_id":"1"}} {"progress_request":{}}
                    """);

    @Override
    public List<byte[]> seeds() {
        return SEEDS.stream().map(it -> Inputs.chosen(SEEDS.indexOf(it), Inputs.utf8(it))).toList();
    }

    @Override
    public void accept(byte[] input) throws IOException {
        Message type = TYPES.get(Inputs.way(input, TYPES.size()));
        List<byte[]> messages;
        try {
            messages = MessageJson.read(Inputs.rest(input), type);
        } catch (ConcordException.InvalidRequest refused) {
            return;
        }
        for (byte[] bytes : messages) {
            Message message;
            try {
                message = type.getParserForType().parseFrom(bytes);
            } catch (InvalidProtocolBufferException tooDeep) {
                continue; // refused like the same message over gRPC
            }
            var written = new ByteArrayOutputStream();
            MessageJson.write(message, Optional.empty(), written);
            byte[] json = written.toByteArray();
            Target.require(
                    message.equals(
                            type.getParserForType()
                                    .parseFrom(MessageJson.read(json, type).getFirst())),
                    "a message equals the one read from its JSON");
        }
    }
}
