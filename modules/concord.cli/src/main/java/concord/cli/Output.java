package concord.cli;

import concord.cli.remote.OutputGoneException;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/// Standard output that knows why it could not be written: a reader that has gone, as behind
/// `head`, is no fault, and a full disk is one.
public final class Output extends PrintStream {

    private static final String GONE = "Broken pipe";

    private final Remembering target;

    /// Writes to a stream, when it is flushed.
    public Output(OutputStream target, Charset charset) {
        this(new Remembering(target), charset);
    }

    private Output(Remembering target, Charset charset) {
        super(new BufferedOutputStream(target), false, charset);
        this.target = target;
    }

    /// What is to be said of an output that could not be written.
    public static IOException failure(PrintStream out) {
        @Nullable IOException failure = out instanceof Output output ? output.target.failure : null;
        return failure == null || String.valueOf(failure.getMessage()).contains(GONE)
                ? new OutputGoneException()
                : new IOException("cannot write the output: " + failure.getMessage(), failure);
    }

    private static final class Remembering extends FilterOutputStream {
        private volatile @Nullable IOException failure;

        Remembering(OutputStream target) {
            super(target);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }
}
