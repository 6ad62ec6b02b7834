package example.jdbc;

import concord.core.Settings;
import concord.core.spi.MemberDiscovery;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import javax.sql.DataSource;

/// Finds the instances of an application in the database that they share. Each member needs an
/// object of its own, and connections that commit automatically.
///
/// A row expires 30 s after its last renewal, by the database's clock. An instance relies on that
/// only after it has itself reached the database for as long: after an outage, the rows of running
/// members have expired too, and new instances would form a second cluster beside them.
class JdbcDiscovery implements MemberDiscovery {

    /// Belongs in the application's schema.
    static final String TABLE =
            """
            CREATE TABLE concord_members (
                cluster_name VARCHAR(63) NOT NULL,
                address VARCHAR(261) NOT NULL,
                seen TIMESTAMP WITH TIME ZONE NOT NULL,
                PRIMARY KEY (cluster_name, address))
            """;

    private static final String OWN = "cluster_name = ? AND address = ?";
    private static final String OLDER = "seen < CURRENT_TIMESTAMP - INTERVAL ";
    private static final Duration EXPIRY = Duration.ofSeconds(30);
    private static final Duration OUTAGE = Duration.ofSeconds(10);
    private static final int TIMEOUT_SECONDS = 5;

    private final DataSource database;
    private final LongSupplier nanoTime;
    private String cluster = "";
    private String address = "";
    private long renewedNanos;
    private long connectedNanos;

    JdbcDiscovery(DataSource database) {
        this(database, System::nanoTime);
    }

    JdbcDiscovery(DataSource database, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.renewedNanos = nanoTime.getAsLong();
        this.connectedNanos = renewedNanos;
        this.database = database;
    }

    @Override
    public void register(Settings settings, String address) throws SQLException {
        this.cluster = settings.get(Settings.CLUSTER_NAME);
        this.address = address;
        if (update("UPDATE concord_members SET seen = CURRENT_TIMESTAMP WHERE " + OWN) == 0) {
            update("INSERT INTO concord_members VALUES (?, ?, CURRENT_TIMESTAMP)");
        }
        long now = nanoTime.getAsLong();
        if (now - renewedNanos > OUTAGE.toNanos()) {
            connectedNanos = now;
        }
        renewedNanos = now;
    }

    @Override
    public List<String> addresses() throws SQLException {
        String sql = "SELECT address FROM concord_members WHERE cluster_name = ?";
        if (nanoTime.getAsLong() - connectedNanos > EXPIRY.toNanos()) {
            sql += " AND NOT " + OLDER + "'" + EXPIRY.toSeconds() + "' SECOND";
        }
        try (Connection connection = database.getConnection();
                PreparedStatement select = connection.prepareStatement(sql)) {
            select.setQueryTimeout(TIMEOUT_SECONDS);
            select.setString(1, cluster);
            List<String> addresses = new ArrayList<>();
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    addresses.add(rows.getString(1));
                }
            }
            return addresses;
        }
    }

    /// Also deletes the rows that killed instances have left.
    @Override
    public void unregister() throws SQLException {
        update("DELETE FROM concord_members WHERE (" + OWN + ") OR " + OLDER + "'1' DAY");
    }

    private int update(String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            statement.setString(1, cluster);
            statement.setString(2, address);
            return statement.executeUpdate();
        }
    }
}
