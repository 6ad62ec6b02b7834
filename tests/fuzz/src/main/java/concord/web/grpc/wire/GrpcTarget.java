package concord.web.grpc.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import concord.core.ConcordException;
import concord.core.Txn;
import concord.fuzz.Inputs;
import concord.fuzz.Target;
import concord.proto.Transactions;
import concord.proto.v1.TxnRequest;
import concord.web.grpc.frame.WholeWriter;
import concord.web.grpc.repair.ReceivedFrames;
import concord.web.grpc.repair.Streams;
import concord.web.http.memory.MemoryBudget;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataReader.InsufficientDataAvailableException;
import io.helidon.http.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;

/// HTTP/2 frames, gRPC's framing, and the messages in it. How the bytes are split into packets
/// makes no difference.
public final class GrpcTarget implements Target {

    private static final int MAX_BYTES = 16 << 10;

    /// Settings; padded headers with priority, Huffman coding and table entries, in two frames;
    /// data; a reset; a window update; headers that refer to the table; a farewell.
    private static final String FRAMES =
            "000000040000000000"
                    + "00000c012800000001"
                    + "01"
                    + "0000000010"
                    + "3fe11f8386"
                    + "00"
                    + "000011090400000001"
                    + "44022f61"
                    + "40027465"
                    + "0161"
                    + "418408426f9f"
                    + "be"
                    + "000005000100000001"
                    + "0000000000"
                    + "000004030000000001"
                    + "00000008"
                    + "000004080000000001"
                    + "00000100"
                    + "000005010500000003"
                    + "8386bebfc0"
                    + "000008070000000000"
                    + "0000000000000000";

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        seeds.add(Inputs.chosen(0, HexFormat.of().parseHex(FRAMES)));
        for (Txn txn : Inputs.transactions()) {
            byte[] message = Transactions.message(txn).toByteArray();
            seeds.add(Inputs.chosen(1, framed(0, message)));
            seeds.add(Inputs.chosen(1, framed(1, Inputs.gzip(message))));
        }
        return seeds;
    }

    private static byte[] framed(int compressed, byte[] message) {
        return ByteBuffer.allocate(5 + message.length)
                .put((byte) compressed)
                .putInt(message.length)
                .put(message)
                .array();
    }

    @Override
    public void accept(byte[] input) {
        byte[] bytes = Inputs.rest(input);
        int packet = 1 + Inputs.way(input, 64) / 2;
        Target.require(
                Inputs.way(input, 2) == 0
                        ? Arrays.equals(frames(bytes, packet), frames(bytes, Integer.MAX_VALUE))
                        : messages(bytes, packet).equals(messages(bytes, Integer.MAX_VALUE)),
                "the size of packets makes no difference");
    }

    private static Queue<byte[]> packets(byte[] bytes, int size) {
        Queue<byte[]> packets = new ArrayDeque<>();
        for (long at = 0; at < bytes.length; at += size) {
            packets.add(
                    Arrays.copyOfRange(bytes, (int) at, (int) Math.min(bytes.length, at + size)));
        }
        return packets;
    }

    /// The bytes that Helidon gets, up to the end or a connection error.
    @SuppressWarnings("NullAway") // Helidon's supplier ends with null
    private static byte[] frames(byte[] bytes, int packet) {
        Queue<byte[]> packets = new ArrayDeque<>(List.of(new byte[24])); // the preface
        packets.addAll(packets(bytes, packet));
        WholeWriter answers = _ -> {};
        var streams = new Streams();
        var fastPath = new UnaryFastPath(null, streams, answers); // starts none without a window
        DataReader reader =
                new ReceivedFrames(
                                DataReader.create(packets::poll), answers, streams, fastPath, 512)
                        .reader();
        var passed = new ByteArrayOutputStream();
        try {
            while (true) {
                reader.ensureAvailable();
                passed.writeBytes(reader.readBytes(reader.available()));
            }
        } catch (InsufficientDataAvailableException | Http2Exception end) {
            return passed.toByteArray();
        }
    }

    /// The transactions in a stream, up to the end or a refusal.
    private static List<Txn> messages(byte[] bytes, int packet) {
        MemoryBudget budget = new MemoryBudget(Long.MAX_VALUE / 2, Duration.ZERO);
        Deframer deframer = new Deframer(MAX_BYTES, budget.request(), true);
        List<Txn> found = new ArrayList<>();
        try {
            for (byte[] next : packets(bytes, packet)) {
                BufferData data = BufferData.create(next);
                while (data.available() > 0) {
                    byte[] message = deframer.next(data);
                    if (message != null) {
                        found.add(txn(message));
                    }
                }
            }
        } catch (RefusalException
                | InvalidProtocolBufferException
                | ConcordException.InvalidRequest
                | ConcordException.InvalidKey refused) {
            // as it should be
        }
        deframer.close();
        Target.require(budget.heldBytes() == 0, "a call gives its memory back");
        return found;
    }

    private static Txn txn(byte[] message) throws InvalidProtocolBufferException {
        Txn txn = Transactions.txn(TxnRequest.parseFrom(message));
        Target.require(
                txn.equals(Transactions.txn(Transactions.message(txn))),
                "a transaction equals its decoded message");
        return txn;
    }
}
