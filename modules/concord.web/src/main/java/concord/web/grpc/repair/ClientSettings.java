package concord.web.grpc.repair;

import concord.web.grpc.frame.Frame;
import io.helidon.http.http2.Http2ErrorCode;
import io.helidon.http.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.util.OptionalInt;

/// Checks a client's SETTINGS frame before Helidon reads it (RFC 9113 §6.5).
///
/// Helidon takes the value of an unknown setting for the start of the next one, and goes on with a
/// negative window after one that is too large.
final class ClientSettings {

    private static final int ID_BYTES = 2;
    private static final int SETTING_BYTES = ID_BYTES + Integer.BYTES;

    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int LAST_KNOWN = 6;

    private ClientSettings() {}

    /// @throws Http2Exception if a payload of this length is malformed, or too long to buffer
    static void checkLength(int length) {
        if (length > Frame.DEFAULT_MAX_BYTES || length % SETTING_BYTES != 0) {
            throw new Http2Exception(
                    Http2ErrorCode.FRAME_SIZE, "SETTINGS cannot have " + length + " bytes");
        }
    }

    /// Returns the frame at this offset without the settings that Helidon does not know.
    static byte[] known(byte[] bytes, int at) {
        var settings = new ByteArrayOutputStream();
        for (int i = at + Frame.HEADER_BYTES; i < Frame.end(bytes, at); i += SETTING_BYTES) {
            if (bytes[i] == 0 && bytes[i + 1] > 0 && bytes[i + 1] <= LAST_KNOWN) {
                settings.write(bytes, i, SETTING_BYTES);
            }
        }
        var frame = new ByteArrayOutputStream();
        Frame.begin(
                frame,
                settings.size(),
                Frame.SETTINGS,
                Frame.flags(bytes, at),
                Frame.stream(bytes, at));
        frame.writeBytes(settings.toByteArray());
        return frame.toByteArray();
    }

    /// Returns the initial window that a frame of [#known] settings sets, if any.
    ///
    /// @throws Http2Exception if it exceeds 2^31 - 1 bytes
    static OptionalInt initialWindow(byte[] frame) {
        OptionalInt window = OptionalInt.empty();
        for (int i = Frame.HEADER_BYTES; i < frame.length; i += SETTING_BYTES) {
            if (frame[i + 1] == INITIAL_WINDOW_SIZE) {
                window = OptionalInt.of(Frame.integer(frame, i + ID_BYTES));
                if (window.getAsInt() < 0) {
                    throw new Http2Exception(
                            Http2ErrorCode.FLOW_CONTROL, "the initial window is too large");
                }
            }
        }
        return window;
    }
}
