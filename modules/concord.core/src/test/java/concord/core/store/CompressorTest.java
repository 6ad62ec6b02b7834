package concord.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Put;
import concord.core.Settings;
import concord.core.Txn;
import concord.core.Value;
import concord.core.command.Codec;
import concord.core.command.Command;
import concord.core.value.StoredValue;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompressorTest {

    private static final StoredValue TEXT =
            StoredValue.of(Value.of("a quick brown fox ".repeat(200)));

    private static Txn nesting(Value value) {
        return Txn.of(Txn.of(Put.of("a", value), Txn.of(Put.of("b", value)))).once("name");
    }

    private static ByteBuffer encoded(Txn txn) {
        Command command = new Command.Transact(txn);
        ByteBuffer bytes = ByteBuffer.allocate(Codec.length(command));
        Codec.write(bytes, command);
        return bytes.flip();
    }

    /// Their bytes identify a retry, which may also go through a member of 0.4.0 with its defaults.
    @ParameterizedTest
    @CsvSource({"1KiB,6", "0B,1", "1MiB,9"})
    void nestedPutsWithAnIdempotencyKeyDoNotDependOnTheSettings(String minBytes, String level) {
        var member =
                new Compressor(
                        Settings.parse(
                                Map.of(
                                        "compression.min-bytes",
                                        minBytes,
                                        "compression.level",
                                        level)));
        assertEquals(encoded(nesting(TEXT.deflated(6))), encoded(member.compressed(nesting(TEXT))));
    }
}
