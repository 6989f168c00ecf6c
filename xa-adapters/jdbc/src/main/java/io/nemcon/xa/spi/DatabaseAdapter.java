package io.nemcon.xa.spi;

import io.nemcon.xa.undo.install.UndoSchema;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Support for one kind of database. Found by {@link java.util.ServiceLoader}, so it has a public constructor without
 * arguments, and loads no class of its driver before {@link #open}. Thread-safe.
 */
public interface DatabaseAdapter {

    /** Whether databases with this JDBC URL are of this kind. */
    boolean accepts(String url);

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
