package concord.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.etcd.pb.TxnRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageJsonTest {

    @Test
    void aCutBodyIsRefusedWithoutTheParsersInternals() {
        var refusal =
                assertThrows(
                        ConcordException.InvalidRequest.class,
                        () ->
                                MessageJson.read(
                                        "{".getBytes(UTF_8), TxnRequest.getDefaultInstance()));
        assertTrue(refusal.toString().endsWith("at line: 1, column: 1)"), refusal::toString);
    }

    @Test
    void aBodyOfTooManyItemsOrMessagesIsRefused() {
        for (String body :
                List.of("{\"success\":[" + "{},".repeat(300_000) + "{}]}", "{}".repeat(300_002))) {
            assertThrows(
                    ConcordException.BatchTooLarge.class,
                    () -> MessageJson.read(body.getBytes(UTF_8), TxnRequest.getDefaultInstance()));
        }
    }
}
