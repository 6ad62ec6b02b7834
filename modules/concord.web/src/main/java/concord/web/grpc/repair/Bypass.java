package concord.web.grpc.repair;

import java.util.List;

/// Serves some requests without a stream of Helidon's. No repair depends on it.
public interface Bypass {

    /// Offers a request whose headers and only DATA frame arrived together.
    ///
    /// @param bytes holds its data between `from` (inclusive) and `to` (exclusive)
    /// @return false to leave the request to Helidon
    boolean take(int stream, List<HeaderBlocks.Field> fields, byte[] bytes, int from, int to);

    /// Whether [#sees] needs the payload of the frame at this offset.
    boolean mustSee(byte[] bytes, int at);

    /// Applies a frame of the client.
    ///
    /// @return whether it belongs to a request that was taken, and so must not reach Helidon
    boolean sees(byte[] bytes, int at);

    /// Sets the window with which a response begins, from the client's settings.
    void initialWindow(int bytes);
}
