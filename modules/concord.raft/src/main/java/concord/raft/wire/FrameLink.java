package concord.raft.wire;

import java.io.IOException;

/// Carries frames to another member, in order.
public interface FrameLink {

    /// Gets what comes back, on the [NetworkLoop].
    interface Receiver {

        /// An exception closes the link.
        void received(Frame frame) throws IOException;

        /// Called when bytes have arrived that do not complete a frame.
        default void receivedPart() {}

        /// Called at the end of the link.
        void closed(String why);
    }

    /// Sends a frame from any thread, or loses it with the link. Does not block.
    void send(Frame frame);

    /// Closes the link soon, from any thread.
    void close(String why);

    /// Stops or resumes receiving, on the loop.
    default void pause(boolean pauses) {}

    /// The link over a connection.
    static FrameLink over(Pipe pipe) {
        return new FrameLink() {
            @Override
            public void send(Frame frame) {
                pipe.send(frame.encoded());
            }

            @Override
            public void close(String why) {
                pipe.close(why);
            }

            @Override
            public void pause(boolean pauses) {
                pipe.pause(pauses);
            }
        };
    }
}
