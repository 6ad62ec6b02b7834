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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LogTest {

    private static final String RATIS = "org.apache.ratis.server.impl.LeaderElection";
    private static final String PROTOBUF =
            "org.apache.ratis.thirdparty.com.google.protobuf.UnsafeUtil";

    @AfterEach
    void restoreLogging() throws IOException {
        LogManager.getLogManager().readConfiguration();
    }

    @Test
    void theRoutineLinesOfRatisAppearOnlyAtDebugLevel() {
        assertFalse(isLogged(LogLevel.INFO, RATIS, Level.FINE));
        assertTrue(isLogged(LogLevel.DEBUG, RATIS, Level.FINE));
        assertFalse(isLogged(LogLevel.DEBUG, PROTOBUF, Level.FINE));
    }

    @Test
    void aWarningOfRatisIsReported() {
        assertTrue(isLogged(LogLevel.INFO, RATIS, Level.WARNING));
    }

    private static boolean isLogged(LogLevel level, String logger, Level given) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        Settings settings = Settings.builder().set(LogProvider.LEVEL, level).build();
        try (Log _ = Log.open(settings, new PrintStream(written, true, UTF_8))) {
            Logger.getLogger(logger).log(given, "a line");
        }
        return written.toString(UTF_8).contains("a line");
    }
}
