package io.nemcon.xa.innodb;

import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.tables.MariaDbDecisionTable;
import java.sql.Connection;
import java.sql.SQLException;

/** Adapter for MariaDB 10.5.2 and later. */
public final class MariaDbAdapter extends InnoDbAdapter {

    @Override
    public boolean accepts(String url) {
        return Drivers.isMariaDb(url);
    }

    @Override
    public String connectionType() {
        return "org.mariadb.jdbc.Connection";
    }

    @Override
    public String productName() {
        return "MariaDB";
    }

    @Override
    public DecisionTable decisionTable(Connection connection) throws SQLException {
        return new MariaDbDecisionTable(String.valueOf(connection.getCatalog()));
    }
}
