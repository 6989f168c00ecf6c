package io.nemcon.xa.undo.proof;

import io.nemcon.xa.NemconDataSourceBuilder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** H2 inside this process, in its memory. */
final class H2Engine implements TestServer {

    @Override
    public ProofDialect dialect() {
        return new H2Dialect();
    }

    @Override
    public void make(String database) throws SQLException {
        try (Connection connection = connect(database)) {
            TestServer.run(connection, "drop all objects");
        }
    }

    @Override
    public String url(String database) {
        return "jdbc:h2:mem:" + database + ";DB_CLOSE_DELAY=-1";
    }

    @Override
    public Connection connect(String database, Properties more) throws SQLException {
        more.setProperty("user", "sa");
        more.setProperty("password", "");
        return DriverManager.getConnection(url(database), more);
    }

    @Override
    public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String database) {
        return source.url(url(database)).user("sa").password("");
    }

    @Override
    public String images() {
        return "nemcon.image_1";
    }

    @Override
    public List<String> withoutTriggers(String database, String table) throws SQLException {
        return ask(
                database,
                "select distinct 'drop trigger \"' || trigger_schema || '\".\"' || trigger_name || '\"' from information_schema.triggers"
                        + " where event_object_table = upper('" + table + "')");
    }

    @Override
    public Map<String, String> impatience() {
        return Map.of("LOCK_TIMEOUT", "20");
    }
}
