package io.nemcon.xa.local;

import io.nemcon.agent.Position;
import io.nemcon.core.protocol.Witness;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The transaction numbers of a database in local mode, by which a restore is noticed. Thread-safe. */
public interface TransactionNumbers {
    /** The insert of one decision, which returns its transaction's number. */
    interface Insert {
        /** Returns what is appended to its SQL. */
        String returning();

        /** Reads the row that it has returned, and returns the witness of the decision. */
        Witness read(ResultSet row) throws SQLException;

        /** Called when its transaction is committed. */
        void committed();
    }

    Insert insert();

    /** See {@link io.nemcon.xa.spi.AdaptedDatabase#lifeOf}. */
    String incarnationOf(Connection pooled) throws SQLException;

    /** See {@link io.nemcon.xa.spi.AdaptedDatabase#whereaboutsOf}. */
    Position<SQLException> whereaboutsOf(Connection connection);

    /** See {@link Position#goesOnAsStranger}. */
    boolean goesOnAsStranger(String why);
}
