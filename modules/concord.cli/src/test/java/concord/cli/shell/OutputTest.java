package concord.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// Standard output that cannot be written.
class OutputTest {

    private static IOException failure(String message) {
        OutputStream broken =
                new OutputStream() {
                    @Override
                    public void write(int b) throws IOException {
                        throw new IOException(message);
                    }
                };
        Output out = new Output(broken, StandardCharsets.UTF_8);
        out.println("lost");
        assertTrue(out.checkError());
        return Output.failure(out);
    }

    @Test
    void aFullDiskIsReportedButAClosedPipeIsNot() {
        assertEquals(
                "cannot write the output: No space left on device",
                failure("No space left on device").getMessage());
        assertInstanceOf(OutputGoneException.class, failure("Broken pipe"));
    }

    @Test
    void outputIsWrittenWhenItIsFlushed() {
        var bytes = new ByteArrayOutputStream();
        Output out = new Output(bytes, StandardCharsets.UTF_8);
        out.print("gr\u00fcn");
        out.flush();

        assertEquals("gr\u00fcn", bytes.toString(StandardCharsets.UTF_8));
    }
}
