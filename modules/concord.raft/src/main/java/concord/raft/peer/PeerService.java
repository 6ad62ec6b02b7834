package concord.raft.peer;

import concord.raft.wire.PeerCall;
import concord.raft.wire.Request;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/// Serves each [PeerCall]. A failure is returned to the caller with its message.
public interface PeerService {

    /// The other end of a stream. Any thread may use it, and no method blocks.
    interface Caller {

        /// Sends a message, which may be lost.
        void reply(byte[] message);

        /// Ends the stream. Its remaining messages are dropped.
        void refuse(String why);
    }

    /// Gets the messages of a stream, one at a time and in order. An exception ends the stream.
    interface Receiver {

        /// Handles a message on the network thread, if that needs no wait.
        ///
        /// @return false if it has done nothing, and so leaves the message to [#receive]
        default boolean tryReceiveInline(byte[] message) throws IOException {
            return false;
        }

        /// Handles a message, and may block.
        void receive(byte[] message) throws IOException;

        /// Called after the last message, and may block.
        default void ended() {}
    }

    /// Whether [#answer] will not wait, and so may run on the network thread.
    default boolean isNonBlocking(PeerCall question) {
        return false;
    }

    /// Answers a question.
    CompletionStage<byte[]> answer(PeerCall question, Request request);

    /// Accepts a stream, on the network thread.
    Receiver open(PeerCall stream, Request request, Caller caller);

    /// The message of a failure, without the wrapper that a future adds.
    static String reason(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        return String.valueOf(cause.getMessage());
    }
}
