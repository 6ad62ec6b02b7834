package example.jdbc;

import concord.core.Settings;
import concord.core.spi.MemberDiscovery;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/// Finds the instances of an application in the database that they share. Each member needs an
/// object of its own, and connections that commit automatically.
///
/// A row expires 30 s after its last renewal, by the database's clock.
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
    private static final String EXPIRED = "seen < CURRENT_TIMESTAMP - INTERVAL '30' SECOND";
    private static final int TIMEOUT_SECONDS = 5;

    private final DataSource database;
    private String cluster = "";
    private String address = "";

    JdbcDiscovery(DataSource database) {
        this.database = database;
    }

    @Override
    public void register(Settings settings, String address) throws SQLException {
        this.cluster = settings.get(Settings.CLUSTER_NAME);
        this.address = address;
        if (update("UPDATE concord_members SET seen = CURRENT_TIMESTAMP WHERE " + OWN) == 0) {
            update("INSERT INTO concord_members VALUES (?, ?, CURRENT_TIMESTAMP)");
        }
    }

    @Override
    public List<String> addresses() throws SQLException {
        String sql =
                "SELECT address FROM concord_members WHERE cluster_name = ? AND NOT " + EXPIRED;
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
        update("DELETE FROM concord_members WHERE (" + OWN + ") OR " + EXPIRED);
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
