package io.nemcon.harness.database;

import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;

/**
 * An app's login for a database. Immutable.
 *
 * @param database its resource name
 * @param url the JDBC URL
 * @param mode how the database takes part: {@code two-phase} or {@code undo}
 */
public record BankLogin(String database, String url, String user, String password, String mode) {

    private static final String TWO_PHASE = "two-phase";
    private static final String UNDO = "undo";

    /** Creates a login for two-phase mode. */
    public BankLogin(String database, String url, String user, String password) {
        this(database, url, user, password, TWO_PHASE);
    }

    /** Returns the same login for undo mode; the database has to have an undo log. */
    public BankLogin inUndoMode() {
        return new BankLogin(database, url, user, password, UNDO);
    }

    /** Returns the same login, with another resource name for the database. */
    public BankLogin named(String resource) {
        return new BankLogin(resource, url, user, password, mode);
    }

    /** Returns the same login, with another URL. */
    public BankLogin at(String otherUrl) {
        return new BankLogin(database, otherUrl, user, password, mode);
    }

    public boolean isInUndoMode() {
        return mode.equals(UNDO);
    }

    /** Begins an app's data source for this database. */
    public NemconDataSourceBuilder dataSource(Nemcon nemcon) {
        return NemconDataSource.builder(nemcon, database)
                .url(url)
                .user(user)
                .password(password)
                .mode(Mode.of(mode));
    }

    @Override
    public String toString() {
        return database + " at " + url + " as " + user;
    }
}
