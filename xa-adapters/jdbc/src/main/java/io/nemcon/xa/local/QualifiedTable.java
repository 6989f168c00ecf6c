package io.nemcon.xa.local;

import io.nemcon.xa.decision.DecisionTable;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A table of decisions that is named with its schema, because an application may change that of its session. */
public class QualifiedTable extends DecisionTable {
    public QualifiedTable(Connection connection, @Nullable String schema) throws SQLException {
        super(
                schema == null
                        ? NAME
                        : quoted(
                                        connection
                                                .getMetaData()
                                                .getIdentifierQuoteString()
                                                .trim(),
                                        schema) + "." + NAME);
    }

    private static String quoted(String quote, String schema) {
        return quote + (quote.isEmpty() ? schema : schema.replace(quote, quote + quote)) + quote;
    }
}
