package io.nemcon.xa.failover;

import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.regex.Pattern;

/** Names the tables that Nemcon keeps beside those of the application. */
public final class OwnTables {

    private static final String SCHEMA_PROPERTY = "nemcon.witnessSchema";

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z]\\w*");

    private OwnTables() {}

    /**
     * Returns the table's name in the schema that the settings name, or else in the user's own.
     *
     * @param connection a new one, whose schema is still the default
     */
    public static String qualify(String table, Connection connection, AdapterSettings settings) throws SQLException {
        String wanted = settings.properties().getOrDefault(SCHEMA_PROPERTY, "");
        if (PLAIN.matcher(wanted).matches()) {
            return wanted + "." + table; // without quotes the database finds it in any case
        }
        DatabaseMetaData facts = connection.getMetaData();
        String quote = facts.getIdentifierQuoteString().trim();
        boolean catalogsOnly = facts.supportsCatalogsInDataManipulation() && !facts.supportsSchemasInDataManipulation();
        String schema = !wanted.isEmpty() ? wanted : catalogsOnly ? connection.getCatalog() : connection.getSchema();
        return schema == null || schema.isBlank()
                ? table
                : quote + (quote.isEmpty() ? schema : schema.replace(quote, quote + quote)) + quote + "." + table;
    }
}
