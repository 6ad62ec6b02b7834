package concord.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import concord.core.ConcordException;
import concord.proto.v1.GetRequest;
import io.grpc.Channel;
import java.security.CodeSource;
import org.jspecify.annotations.Nullable;

/// The libraries that the client needs. On the class path those of an application may stand before
/// them, and with another version of protobuf a call would never end.
final class Libraries {

    private Libraries() {}

    /// Writes and reads a message, which fails where the libraries are others.
    ///
    /// @throws ConcordException.OpenFailed when they are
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

    /// What is said of libraries that do not fit.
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
