package concord.cli.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RatisNoiseTest {

    private static final String RATIS = "org.apache.ratis.grpc.server.GrpcLogAppender";
    private static final String CATCHING_UP =
            "n1->n2-AppendLogResponseHandler: received INCONSISTENCY reply with nextIndex 7";

    @AfterEach
    void restore_logging() throws IOException {
        LogManager.getLogManager().readConfiguration();
    }

    @Test
    void routine_warnings_appear_only_at_debug_level() {
        assertFalse(isLogged(LogLevel.INFO, RATIS, CATCHING_UP, null));
        assertTrue(isLogged(LogLevel.DEBUG, RATIS, CATCHING_UP, null));
    }

    @Test
    void the_exception_tells_a_stop_from_a_fault() {
        String message = "n2: Failed requestVote n1->n2#3";
        Exception stop =
                new IllegalStateException(
                        "n2-SegmentedRaftLog is expected to be opened but it is CLOSED");
        Exception fault = new IOException("No space left on device");

        assertFalse(isLogged(LogLevel.INFO, RATIS, message, stop));
        assertTrue(isLogged(LogLevel.INFO, RATIS, message, fault));
    }

    @Test
    void an_unreachable_follower_is_reported() {
        String message = "Failed appendEntries: StatusRuntimeException: UNAVAILABLE: io exception";

        assertTrue(isLogged(LogLevel.INFO, RATIS, message, null));
    }

    @Test
    void other_loggers_are_not_filtered() {
        assertTrue(isLogged(LogLevel.INFO, "concord.raft", CATCHING_UP, null));
    }

    private static boolean isLogged(
            LogLevel level, String logger, String warning, @Nullable Throwable thrown) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        Settings settings = Settings.builder().set(LogProvider.LEVEL, level).build();
        try (Log _ = Log.open(settings, new PrintStream(written, true, UTF_8))) {
            Logger.getLogger(logger).log(Level.WARNING, warning, thrown);
        }
        return written.toString(UTF_8).contains(warning);
    }
}
