package io.nemcon.xa.redo;

import io.nemcon.xa.testkit.MySqlLike;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** {@link MariaDbKeptWorkTest} on MySQL. */
@Tag("long")
@EnabledIf(value = "io.nemcon.xa.testkit.MySqlServer#isInstalled", disabledReason = "NEMCON_MYSQL is not set")
class MySqlKeptWorkTest extends MariaDbKeptWorkTest {

    @Override
    int port() {
        return MySqlLike.port();
    }

    @Override
    String url() {
        return MySqlLike.url(super.url());
    }

    /** The first branch creates it. */
    @Override
    void makeWitnessTable() {}

    @Override
    void grantForTwoPhaseCommit(String user) throws SQLException {
        dba("grant xa_recover_admin on *.* to " + user);
    }
}
