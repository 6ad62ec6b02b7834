package concord.core.machine;

import concord.core.ConcordException;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.command.Codec;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.snapshot.SnapshotFormat;
import concord.core.snapshot.SnapshotSection;
import concord.core.value.Sha256;
import concord.core.value.StoredValue;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The replies of transactions with an idempotency key, used to deduplicate retries. They are
/// replicated state, so they survive restarts and leader changes.
final class IdempotencyRecords implements SnapshotSection {

    private static final int FINGERPRINT_BYTES = 32;

    /// The estimated memory overhead per record.
    private static final int ANSWER_BYTES = 200;

    private static final class Answer {
        final String key;

        /// The log time of the reply.
        final long time;

        /// The hash of the uncompressed command.
        final byte[] fingerprint;

        /// Encoded.
        final byte[] reply;

        Answer(String key, long time, byte[] fingerprint, byte[] reply) {
            this.key = key;
            this.time = time;
            this.fingerprint = fingerprint;
            this.reply = reply;
        }

        int bytes() {
            return key.length() + fingerprint.length + reply.length;
        }
    }

    private final LinkedHashMap<String, Answer> answers = new LinkedHashMap<>();
    private final StateBounds.Records bounds;
    private long bytes;

    IdempotencyRecords(StateBounds bounds) {
        this.bounds = bounds.records();
    }

    /// Estimates the memory used by all records.
    long heldBytes() {
        return bytes + (long) ANSWER_BYTES * answers.size();
    }

    /// Looks up the reply recorded for a key.
    ///
    /// @return the reply, null if there is none, or a refusal if the key was used for a different
    ///   command
    @Nullable Reply find(String key, Command command) {
        Answer answer = answers.get(key);
        if (answer == null) {
            return null;
        }
        if (!Arrays.equals(answer.fingerprint, fingerprint(inflated(command)))
                && !Arrays.equals(answer.fingerprint, fingerprint(command))) { // in older states
            return new Reply.Refused(
                    Reply.Reason.INVALID_REQUEST,
                    "idempotency_key '" + key + "' was used for another transaction");
        }
        return Codec.readReply(ByteBuffer.wrap(answer.reply));
    }

    /// Records a reply and evicts the oldest beyond the limits. A large reply would evict many
    /// others, so only the fact of its execution is kept.
    void add(String key, Command command, Reply reply, long time) {
        Reply kept = Codec.length(reply) > bounds.replyBytes() ? onlyThatItWas(key, reply) : reply;
        ByteBuffer encoded = ByteBuffer.allocate(Codec.length(kept));
        Codec.write(encoded, kept);
        add(new Answer(key, time, fingerprint(inflated(command)), encoded.array()));
        forget(time);
    }

    /// This message is replicated state. Rewording it would make members of different releases
    /// diverge.
    private static Reply onlyThatItWas(String key, Reply reply) {
        return reply instanceof Reply.ToTransact(TxnResult result)
                ? new Reply.Refused(
                        Reply.Reason.INVALID_REQUEST,
                        "the transaction of idempotency_key '"
                                + key
                                + "' was executed at revision "
                                + result.revision()
                                + (result.succeeded()
                                        ? ", its compares held"
                                        : ", its compares did not hold")
                                + "; its results were too large to be kept: read the keys")
                : reply;
    }

    /// Merges another state's records, which win on conflict.
    void merge(IdempotencyRecords others, long time) {
        Map<String, Answer> merged = new HashMap<>(answers);
        merged.putAll(others.answers);
        answers.clear();
        bytes = 0;
        merged.values().stream()
                .map(it ->
                        it.time <= time ? it : new Answer(it.key, time, it.fingerprint, it.reply))
                .sorted(
                        Comparator.comparingLong((Answer it) -> it.time)
                                .thenComparing(it -> it.key))
                .forEach(this::add);
        forget(time);
    }

    private void add(Answer answer) {
        answers.put(answer.key, answer);
        bytes += answer.bytes();
    }

    private void forget(long time) {
        Iterator<Answer> oldest = answers.values().iterator();
        while (oldest.hasNext()) {
            Answer answer = oldest.next();
            if (answers.size() <= bounds.count()
                    && bytes <= bounds.bytes()
                    && answer.time > time - bounds.ageMillis()) {
                return;
            }
            bytes -= answer.bytes();
            oldest.remove();
        }
    }

    /// Decompresses a command's values for fingerprinting, because members may compress differently
    /// depending on settings and library. Older states contain fingerprints of compressed values.
    private static Command inflated(Command command) {
        return command instanceof Command.Transact(Txn txn)
                        && Stream.concat(txn.success().stream(), txn.failure().stream())
                                .anyMatch(IdempotencyRecords::isDeflated)
                ? new Command.Transact(
                        new Txn(
                                txn.compares(),
                                inflated(txn.success()),
                                inflated(txn.failure()),
                                txn.idempotencyKey()))
                : command;
    }

    private static List<Operation> inflated(List<Operation> operations) {
        return operations.stream()
                .map(it ->
                        it instanceof Put put
                                ? put.value(StoredValue.of(put.value()).inflated())
                                : it)
                .toList();
    }

    private static boolean isDeflated(Operation operation) {
        return operation instanceof Put put
                && StoredValue.isDeflated(StoredValue.of(put.value()).kind());
    }

    private static byte[] fingerprint(Command command) {
        ByteBuffer encoded = ByteBuffer.allocate(Codec.length(command));
        Codec.write(encoded, command);
        return Sha256.of(encoded.array());
    }

    @Override
    public byte tag() {
        return 5;
    }

    @Override
    public Saved capture() {
        Answer[] all = answers.values().toArray(Answer[]::new);
        return new Saved() {
            @Override
            public void writeTo(DataOutput out) throws IOException {
                out.writeInt(all.length);
                for (Answer answer : all) {
                    byte[] key = answer.key.getBytes(StandardCharsets.UTF_8);
                    out.writeShort(key.length);
                    out.write(key);
                    out.writeLong(answer.time);
                    out.write(answer.fingerprint);
                    out.writeInt(answer.reply.length);
                    out.write(answer.reply);
                }
            }

            @Override
            public void release() {}
        };
    }

    @Override
    public void load(DataInput in) throws IOException {
        int count = in.readInt();
        if (count < 0) {
            throw new ConcordException.Damaged("a negative count of idempotency records");
        }
        Map<String, Answer> known = answers;
        for (int i = 0; i < count; i++) {
            String key = SnapshotFormat.readText(in, in.readUnsignedShort());
            long time = in.readLong();
            byte[] fingerprint = SnapshotFormat.readBytes(in, FINGERPRINT_BYTES);
            byte[] reply = SnapshotFormat.readBytes(in, in.readInt());
            ByteBuffer encoded = ByteBuffer.wrap(reply);
            Codec.readReply(encoded);
            if (encoded.hasRemaining() || known.containsKey(key)) {
                throw new ConcordException.Damaged("corrupt idempotency record");
            }
            add(new Answer(key, time, fingerprint, reply));
        }
    }
}
