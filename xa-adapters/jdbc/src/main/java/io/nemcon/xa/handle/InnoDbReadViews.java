package io.nemcon.xa.handle;

import io.nemcon.agent.internal.DriverConnections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks MySQL or MariaDB whether a transaction has a read view, which is InnoDB's name for a snapshot. InnoDB creates it
 * at the first read without a lock. The text of the statements can't tell whether that has happened, because triggers
 * and stored functions read too. The engine's status report can, and asking for it creates no read view.
 */
final class InnoDbReadViews {

    private static final Logger LOG = LoggerFactory.getLogger(InnoDbReadViews.class);

    private static final Set<String> PRODUCTS = Set.of("MySQL", "MariaDB");
    private static final String READ_VIEW = "\nTrx read view will not see";
    private static final String NEXT_TRANSACTION = "\n---TRANSACTION ";
    private static final String NEXT_SECTION = "\n--------\nFILE I/O\n";

    private InnoDbReadViews() {}

    /** False also if the server is of another kind, or does not say. */
    static boolean isKnownToHaveNone(Connection connection) {
        try {
            return PRODUCTS.contains(connection.getMetaData().getDatabaseProductName()) && reportsNone(connection);
        } catch (SQLException refused) {
            LOG.warn(
                    "A lock is refused because the server does not show whether the transaction has a snapshot. The"
                            + " database user needs the PROCESS privilege for that: {}",
                    refused.getMessage());
            return false;
        }
    }

    /** The report shows each transaction's running statement, so a comment identifies this one, also behind a proxy. */
    private static boolean reportsNone(Connection connection) throws SQLException {
        String question = "SHOW ENGINE INNODB STATUS /* " + UUID.randomUUID() + " */";
        try (Statement statement = DriverConnections.behind(connection).createStatement();
                ResultSet report = statement.executeQuery(question)) {
            return report.next() && showsNone(report.getString("Status"), question);
        }
    }

    /** False if the transaction that runs this statement is missing from the report, or if its entry is cut off. */
    static boolean showsNone(String report, String statement) {
        int start = report.indexOf(statement);
        if (start < 0) {
            return false;
        }
        int next = report.indexOf(NEXT_TRANSACTION, start);
        int end = next < 0 ? report.indexOf(NEXT_SECTION, start) : next;
        return end >= 0 && !report.substring(start, end).contains(READ_VIEW);
    }
}
