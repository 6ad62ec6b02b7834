package concord.raft.wire;

import concord.raft.tls.PeerTls;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/// What all connections of a member have in common.
///
/// @param tls null for plaintext
/// @param messageMaxBytes the largest body of a frame that this member accepts
/// @param allowsPlaintext whether the port accepts plaintext beside TLS
public record Sockets(
        NetworkLoop loop,
        @Nullable PeerTls tls,
        int messageMaxBytes,
        BooleanSupplier allowsPlaintext) {

    /// The windows of entries, proposals and snapshots, each beside its largest message.
    private static final long WINDOWS_BYTES = 16 << 20;

    /// The same without TLS.
    public Sockets plaintext() {
        return new Sockets(loop, null, messageMaxBytes, allowsPlaintext);
    }

    Pipe outgoing(String host, int port, Pipe.Reader reader) {
        return pipe(tls == null ? null : () -> tls.client(host, port), reader);
    }

    Pipe incoming(Pipe.Reader reader) {
        return pipe(tls == null ? null : tls::server, reader);
    }

    private Pipe pipe(@Nullable Supplier<SSLEngine> engines, Pipe.Reader reader) {
        return new Pipe(loop, engines, WINDOWS_BYTES + 2L * messageMaxBytes, reader);
    }
}
