package io.nemcon.xa.undo.common;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** On PostgreSQL, between databases of one server, which goes on counting its transactions. */
class PostgresUndoSetBackIT extends SetBackConformance {

    private static String named(String database) {
        return "set_back_" + database;
    }

    @Override
    String url(String database) {
        return TestPostgres.ownerUrl(named(database), TestPostgres.port());
    }

    @Override
    void create(String database) throws SQLException {
        createFrom("template0", database);
    }

    /** Like a restore into a new database, after which the manual asks for an install. */
    @Override
    void copy(String from, String to) throws SQLException {
        createFrom(named(from), to);
        Undo.in(url(to), null, null).update();
    }

    private static void createFrom(String template, String database) throws SQLException {
        TestPostgres.execute(
                TestPostgres.adminUrl("postgres", TestPostgres.port()),
                "drop database if exists " + named(database) + " with (force)",
                "create database " + named(database) + " template " + template + " owner " + TestPostgres.OWNER);
    }

    /** Leaves what a restore into the same database leaves: the older rows, and an oid that the log no longer has. */
    @Test
    void anOlderDumpInTheSameDatabaseIsNoticed() throws Exception {
        payOnce("orders");
        payOnce("orders");

        execute(
                "orders",
                "delete from nemcon.branch where place = (select max(place) from nemcon.branch)",
                "update nemcon.choice set log = 1");

        assertThatThrownBy(() -> payOnce("orders")).hasMessageContaining("resource orders is suspended by incident ");
    }
}
