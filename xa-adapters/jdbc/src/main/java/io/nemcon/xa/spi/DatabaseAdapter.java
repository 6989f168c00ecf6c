package io.nemcon.xa.spi;

import io.nemcon.xa.undo.install.UndoSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Support for one kind of database. Found by {@link java.util.ServiceLoader}, so it has a public constructor without
 * arguments, and loads no class of its driver before {@link #open}. Thread-safe.
 */
public interface DatabaseAdapter {

    /** Whether databases with this JDBC URL are of this kind. */
    boolean accepts(String url);

    /**
     * Returns the name of the type to which connections of its driver unwrap. The adapter is chosen by it if they come
     * from a data source or a wrapping driver. Null if it works only on connections that it opens itself.
     */
    default @Nullable String connectionType() {
        return null;
    }

    /** Makes a connection of that type fit for branches, although the adapter has not chosen its options. */
    default void adopt(Connection ofDriver) throws SQLException {}

    /** Returns the settings for a database whose branches run on such connections. */
    default AdapterSettings forAdoptedConnections(AdapterSettings settings) {
        return settings;
    }

    /**
     * Returns why local mode should be used if the application has left the choice to Nemcon; empty for two-phase mode.
     * An application's only resource stays local unless its transactions can do all in two-phase mode that they can in
     * local mode.
     */
    default String reasonToStayLocal(AdapterSettings settings) throws SQLException {
        return settings.isOnlyResource() ? "two-phase commit restricts what a transaction may do in this database" : "";
    }

    /** Opens a side connection with the URL and the properties that the application has given for its own. */
    default Connection openSideConnection(String url, Properties properties, long withinMs) throws SQLException {
        return Connecting.connect(url, properties, withinMs);
    }

    /** Returns the URL by which its driver accepts a database with this one. */
    default String urlForDriver(String url) {
        return url;
    }

    /**
     * Checks that the database can take part in transactions, and returns it. Leaves no connection open.
     *
     * @throws SQLException if it does not answer or can't take part; the message names the resource and the exact
     *     statements that fix it
     */
    AdaptedDatabase open(AdapterSettings settings) throws SQLException;

    /** Whether it supports {@link Mode#LOCAL} itself; else plain JDBC is used for that. */
    default boolean knowsLocalMode() {
        return false;
    }

    /** Like {@link #knowsLocalMode()}, for an adapter that has to ask whether the server has what it needs. */
    default boolean knowsLocalMode(AdapterSettings settings) {
        return knowsLocalMode();
    }

    /**
     * Whether its branches can run on the driver's plain connections to this URL, as an application's pool has them.
     */
    default boolean worksOnApplicationPool(String url) {
        return false;
    }

    /**
     * Whether its driver gets the properties that an application set on the pool. It always gets those set on the data
     * source builder.
     */
    default boolean takesPoolProperties() {
        return true;
    }

    /** Returns what the doctor needs to examine such a database. Opens no connection yet. */
    Examinee examinee(AdapterSettings settings);

    /** Returns what installs the undo log in such a database; null if there is none for it. */
    default @Nullable UndoSchema undoSchema() {
        return null;
    }
}
