package concord.raft;

import concord.checks.CallbackContract;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// Runs the contract for callbacks against a standalone member.
@Tag("long")
class StandaloneCallbacksTest extends CallbackContract {

    private Concord concord;

    @BeforeEach
    void open(@TempDir Path directory) {
        concord =
                Concord.open(
                        Settings.builder()
                                .set(Settings.NODE_ID, directory.getFileName().toString())
                                .set(Settings.DATA_DIR, directory)
                                .build());
    }

    @Override
    protected Store store() {
        return concord.store();
    }

    @AfterEach
    @Override
    protected void closeStore() {
        concord.close();
    }
}
