package io.nemcon.xa.local;

import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.mariadb.MariaDbDecisionTable;
import io.nemcon.xa.postgresql.PostgresDecisionTable;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Chooses the table of decisions by the kind of database: the same table whichever way it is connected to. */
final class LocalTables {

    private LocalTables() {}

    /** @param connection a new one, whose schema is still the default */
    static DecisionTable of(Connection connection) throws SQLException {
        DatabaseMetaData facts = connection.getMetaData();
        String catalog = connection.getCatalog();
        return switch (facts.getDatabaseProductName()) {
            case "PostgreSQL" -> PostgresDecisionTable.overPlainJdbc();
            case "MariaDB" -> new MariaDbDecisionTable(String.valueOf(catalog));
            case "MySQL" -> new QualifiedTable(facts, catalog);
            default -> new QualifiedTable(facts, connection.getSchema());
        };
    }

    /** A table that is named with its schema, because an application may change that of its session. */
    private static final class QualifiedTable extends DecisionTable {

        QualifiedTable(DatabaseMetaData facts, @Nullable String schema) throws SQLException {
            super(
                    schema == null
                            ? NAME
                            : quoted(facts.getIdentifierQuoteString().trim(), schema) + "." + NAME);
        }

        private static String quoted(String quote, String schema) {
            return quote + (quote.isEmpty() ? schema : schema.replace(quote, quote + quote)) + quote;
        }
    }
}
