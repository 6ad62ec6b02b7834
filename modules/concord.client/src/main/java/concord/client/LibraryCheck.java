package concord.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import concord.core.ConcordException;
import concord.proto.v1.GetRequest;
import io.grpc.Channel;
import java.security.CodeSource;
import org.jspecify.annotations.Nullable;

/// Detects incompatible libraries. An application's versions can shadow the client's on the class
/// path, and a mismatched protobuf would make calls hang.
final class LibraryCheck {

    private LibraryCheck() {}

    /// Checks that a message survives serialization and parsing.
    ///
    /// @throws ConcordException.OpenFailed if the libraries are incompatible
    static void check() {
        try {
            GetRequest written =
                    GetRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
            if (!written.equals(GetRequest.parseFrom(written.toByteArray()))) {
                throw new IllegalStateException("a protobuf message changed in a round trip");
            }
        } catch (InvalidProtocolBufferException | RuntimeException | LinkageError e) {
            throw unfit(e);
        }
    }

    /// Returns the exception that reports incompatible libraries.
    static ConcordException.OpenFailed unfit(Throwable cause) {
        return new ConcordException.OpenFailed(
                "the client is incompatible with the protobuf or gRPC version found first on the"
                        + " class path ("
                        + origin(Message.class)
                        + ", "
                        + origin(Channel.class)
                        + "): "
                        + cause
                        + ". Depend on concord-client-all, which bundles both, instead of"
                        + " concord-client",
                cause);
    }

    private static String origin(Class<?> type) {
        @Nullable CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? type.getName() : String.valueOf(source.getLocation());
    }
}
