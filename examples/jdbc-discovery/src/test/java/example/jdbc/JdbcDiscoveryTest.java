package example.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.Value;
import concord.testkit.FreePorts;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdbcDiscoveryTest {

    /// The same discovery, for the service loader.
    public static final class Service extends JdbcDiscovery {
        public Service() {
            super(database());
        }
    }

    private final List<Integer> ports = FreePorts.find(2);

    @TempDir Path directory;

    private static DataSource database() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:shop");
        return database;
    }

    @Test
    void anExpiredRowCountsUntilItsOwnerHasHadTimeToRenewIt() throws SQLException {
        try (Connection connection = database().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute(JdbcDiscovery.TABLE);
            sql.execute(
                    "INSERT INTO concord_members VALUES ('concord', 'old:1', CURRENT_TIMESTAMP - INTERVAL '31' SECOND)");
            AtomicLong seconds = new AtomicLong();
            var discovery = new JdbcDiscovery(database(), () -> seconds.get() * 1_000_000_000);
            for (; seconds.get() <= 30; seconds.addAndGet(5)) {
                discovery.register(Settings.defaults(), "new:1");
                assertEquals(2, discovery.addresses().size());
            }

            discovery.register(Settings.defaults(), "new:1");
            assertEquals(List.of("new:1"), discovery.addresses());

            seconds.addAndGet(60); // an outage
            discovery.register(Settings.defaults(), "new:1");
            assertEquals(2, discovery.addresses().size());
        }
    }

    @Test
    void instancesFormOneClusterAndLeaveNoRows() throws SQLException {
        try (Connection connection = database().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute(JdbcDiscovery.TABLE);

            var opening =
                    CompletableFuture.supplyAsync(
                            () -> Concord.open(settings(1)), Thread.ofPlatform()::start);
            try (Concord first =
                            Concord.open(settings(0), List.of(), new JdbcDiscovery(database()));
                    Concord second = opening.join()) {
                first.store().put("greeting", Value.of("hello"));
                assertEquals(
                        Value.of("hello"), second.store().get("greeting").orElseThrow().value());
            }

            try (ResultSet rows = sql.executeQuery("SELECT address FROM concord_members")) {
                assertFalse(rows.next());
            }
        }
    }

    /// One instance would be enough for a cluster, so only discovery keeps them from forming two.
    private Settings settings(int number) {
        return Settings.parse(
                Map.of(
                        "data.dir", directory.resolve("instance-" + number).toString(),
                        "raft.host", "127.0.0.1",
                        "raft.port", ports.get(number).toString(),
                        "cluster.autopilot", "true",
                        "cluster.discovery", "custom",
                        "cluster.bootstrap-expect", "1",
                        "cluster.open-timeout", "25s"));
    }
}
