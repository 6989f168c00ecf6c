package io.nemcon.xa.generated;

import com.alibaba.druid.pool.DruidPooledConnection;
import com.mysql.cj.jdbc.JdbcConnection;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.mariadb.jdbc.util.constants.ServerStatus;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** What the next borrower of a connection finds, in the driver and in the server. */
record ConnectionState(
        boolean autoCommit,
        boolean readOnly,
        int isolation,
        int networkTimeoutMs,
        String server,
        boolean inTransaction) {

    static ConnectionState of(Connection connection, Product product) throws SQLException {
        // On PostgreSQL a query may begin a transaction. The InnoDB drivers need one to learn the server's status.
        boolean inTransaction = product.isPostgres() && isInTransaction(connection) && !isNewInDruid(connection);
        String server = serverSettings(connection, product);
        inTransaction |= product.isInnoDb() && isInTransaction(connection);
        ConnectionState state = new ConnectionState(
                connection.getAutoCommit(),
                connection.isReadOnly(),
                connection.getTransactionIsolation(),
                product.hasServer() ? connection.getNetworkTimeout() : 0,
                server,
                inTransaction);
        if (!state.autoCommit) {
            connection.rollback();
        }
        return state;
    }

    /** Druid itself may begin a transaction when it sets up a connection without auto-commit. */
    private static boolean isNewInDruid(Connection connection) {
        return connection instanceof DruidPooledConnection druid
                && druid.getConnectionHolder().getUseCount() <= 1;
    }

    private static String serverSettings(Connection connection, Product product) throws SQLException {
        String query = switch (product) {
            case POSTGRESQL ->
                "select current_setting('transaction_read_only') || ' ' || current_setting('transaction_isolation')";
            case MYSQL, MARIADB ->
                "select concat_ws(' ', @@autocommit, @@transaction_read_only, @@transaction_isolation)";
            case H2, UNKNOWN -> "select concat_ws(' ', autocommit(), transaction_id())";
            case FIREBIRD -> "select rdb$get_context('SYSTEM', 'ISOLATION_LEVEL') from rdb$database";
            case DERBY -> "values current schema";
        };
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }

    private static boolean isInTransaction(Connection connection) throws SQLException {
        if (connection.isWrapperFor(BaseConnection.class)) {
            return connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE;
        }
        if (connection.isWrapperFor(org.mariadb.jdbc.Connection.class)) {
            int status = connection
                    .unwrap(org.mariadb.jdbc.Connection.class)
                    .getContext()
                    .getServerStatus();
            return (status & ServerStatus.IN_TRANSACTION) != 0;
        }
        return connection
                .unwrap(JdbcConnection.class)
                .getSession()
                .getServerSession()
                .inTransactionOnServer();
    }
}
