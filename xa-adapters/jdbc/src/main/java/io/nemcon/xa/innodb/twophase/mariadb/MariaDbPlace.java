package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.agent.NumberedPlace;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.undo.install.Identity;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a MariaDB database in two-phase mode: by its server, and by a random number in its witness table. The
 * server's own id is not enough, because it changes when the server's container is made anew.
 */
final class MariaDbPlace {

    private static final long NUMBER_MAX = 1_000_000_000_000_000L;

    private MariaDbPlace() {}

    /** Has no number yet if there is no witness table, or this user may not write it. */
    static NumberedPlace of(Connection connection, WitnessTable table) throws SQLException {
        String schema = WitnessTable.text(table.schema());
        String place = Queries.text(
                connection,
                "SELECT CONCAT('MariaDB database ''', IFNULL((SELECT SCHEMA_NAME FROM information_schema.SCHEMATA WHERE"
                        + " SCHEMA_NAME = " + schema + "), " + schema + "), ''' of ', " + Identity.SERVER + ")");
        return new NumberedPlace(
                String.valueOf(place), mayBeNumbered(connection, table) ? number(connection, table) : null);
    }

    /**
     * Whether Nemcon has a table here. Until then it makes none: migration tools want an empty schema, and a database
     * that only decides transactions needs no witnesses.
     */
    static boolean mayBeNumbered(Connection connection, WitnessTable table) throws SQLException {
        return Queries.text(connection, table.anyOfOurs()) != null;
    }

    /** Returns the number in the witness table, and stores one there first if there is none. */
    static @Nullable Long number(Connection connection, WitnessTable table) throws SQLException {
        Long stored = storedNumber(connection, table);
        if (stored != null) {
            return stored;
        }
        Queries.execute(
                connection, table.tryToNumber(ThreadLocalRandom.current().nextLong(1, NUMBER_MAX)));
        return storedNumber(connection, table);
    }

    /** The number in the witness table; null if there is no table, or no number in it. Changes nothing. */
    static @Nullable Long storedNumber(Connection connection, WitnessTable table) throws SQLException {
        String number =
                Queries.text(connection, table.catalog("1")) == null ? null : Queries.text(connection, table.number());
        return number == null ? null : Long.valueOf(number);
    }
}
