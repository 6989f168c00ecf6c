package io.nemcon.spring.routing;

import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.SQLException;

/** Takes a connection that is not part of the calling thread's transaction. */
final class Suspension {

    /** Gives a connection. */
    interface Source {
        Connection connect() throws SQLException;
    }

    private Suspension() {}

    static Connection connect(TransactionManager transactions, Source source) throws SQLException {
        try {
            Transaction suspended = transactions.suspend();
            try {
                return source.connect();
            } finally {
                if (suspended != null) {
                    transactions.resume(suspended);
                }
            }
        } catch (SystemException | InvalidTransactionException failed) {
            throw new SQLException("the transaction could not be suspended and resumed", "25000", failed);
        }
    }
}
