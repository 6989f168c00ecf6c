package io.nemcon.xa.redo;

import io.nemcon.xa.testkit.TestMySql;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

/** {@link MariaDbKeptWorkIT} on MySQL. */
@Tag("release")
class MySqlKeptWorkIT extends MariaDbKeptWorkIT {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    String url() {
        return TestMySql.withMySqlScheme(super.url());
    }

    /** The first branch creates it. */
    @Override
    void makeWitnessTable() {}

    @Override
    void grantForTwoPhaseCommit(String user) throws SQLException {
        dba("grant xa_recover_admin on *.* to " + user);
    }
}
