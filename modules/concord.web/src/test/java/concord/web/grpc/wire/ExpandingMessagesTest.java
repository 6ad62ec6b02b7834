package concord.web.grpc.wire;

import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import concord.core.ConcordException;
import concord.proto.v1.Compare;
import concord.proto.v1.Condition;
import concord.proto.v1.Event;
import concord.proto.v1.KvGrpc;
import concord.proto.v1.Operation;
import concord.proto.v1.RangeCondition;
import concord.proto.v1.TxnRequest;
import concord.proto.v1.WatchGrpc;
import concord.proto.v1.WatchRequest;
import io.grpc.MethodDescriptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A message of many tiny parts is refused before it is decoded into a multiple of its size.
class ExpandingMessagesTest {

    private static <Q extends Message, R extends Message> Q parsed(
            MethodDescriptor<Q, R> method, ByteString bytes) {
        return Method.streamed(method, Method.StallLimit.A_MINUTE, (_, _, _) -> {})
                .parse(bytes.toByteArray());
    }

    private static void refused(String why, TxnRequest txn) {
        var refusal =
                assertThrows(
                        ConcordException.class,
                        () -> parsed(KvGrpc.getTxnMethod(), txn.toByteString()));
        assertTrue(String.valueOf(refusal.getMessage()).contains(why), refusal::getMessage);
    }

    private static TxnRequest compares(int count, Condition condition) {
        Compare compare = Compare.newBuilder().setCondition(condition).build();
        return TxnRequest.newBuilder().addAllCompares(nCopies(count, compare)).build();
    }

    @Test
    @Tag("long")
    void theItemsOfAllListsCountTogether() {
        TxnRequest most = compares(300_000, Condition.getDefaultInstance());

        assertEquals(
                300_000, parsed(KvGrpc.getTxnMethod(), most.toByteString()).getComparesCount());
        refused(
                "more than 300000 items",
                TxnRequest.newBuilder().addFailure(Operation.newBuilder().setTxn(most)).build());
    }

    @Test
    void packedItemsCount() {
        ByteString watch =
                WatchRequest.newBuilder()
                        .addAllTypes(nCopies(300_001, Event.Type.forNumber(1)))
                        .build()
                        .toByteString();

        assertThrows(
                ConcordException.BatchTooLarge.class,
                () -> parsed(WatchGrpc.getWatchMethod(), watch));
    }

    @Test
    void nestedMessagesCount() {
        Condition chain = Condition.getDefaultInstance();
        for (int i = 0; i < 30; i++) {
            chain =
                    Condition.newBuilder()
                            .setUpTo(RangeCondition.newBuilder().setEach(chain))
                            .build();
        }

        refused("more than 2000000 nested messages", compares(33_000, chain));
    }

    @Test
    void predicatesAreMeasuredBeforeTheyAreParsed() {
        refused(
                "predicates and search texts of the request are too long",
                compares(3, Condition.newBuilder().setWhere("x".repeat(400_000)).build()));
    }

    @Test
    void unknownFieldsAreNotKept() {
        ByteString unknown = ByteString.copyFrom(new byte[] {15 << 3, 1});

        assertEquals(TxnRequest.getDefaultInstance(), parsed(KvGrpc.getTxnMethod(), unknown));
    }
}
