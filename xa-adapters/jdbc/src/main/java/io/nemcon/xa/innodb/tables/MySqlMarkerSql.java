package io.nemcon.xa.innodb.tables;

import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.vendor.MarkerSql;
import java.sql.SQLException;
import java.util.Collection;
import java.util.stream.Collectors;

/** Reads and removes many commit markers in one statement, because MySQL's driver sends a batch one by one. */
public final class MySqlMarkerSql implements MarkerSql {

    @Override
    public String select(String table, String column, Collection<String> keys) {
        return "SELECT marker.branch, " + column + " FROM " + join(table, keys);
    }

    /** With {@code sql_safe_updates} the server would refuse to scan the list of keys. */
    @Override
    public String delete(String table, Collection<String> keys) {
        return "DELETE /*+ SET_VAR(sql_safe_updates = OFF) */ marker FROM " + join(table, keys);
    }

    @Override
    public boolean saysReadOnly(SQLException error) {
        return InnoDbErrors.is(error, InnoDbErrors.READ_ONLY);
    }

    /**
     * The join looks up each key, whereas for an IN list the server may scan the table and wait at the row of a prepared
     * branch. ASCII keys are converted to the table's character set, so that its index can be used.
     */
    private static String join(String table, Collection<String> keys) {
        String list = keys.stream().map(key -> "ROW(_ascii'" + key + "')").collect(Collectors.joining(", "));
        return "(VALUES " + list + ") AS wanted (branch) STRAIGHT_JOIN " + table
                + " AS marker FORCE INDEX (PRIMARY) ON marker.branch = wanted.branch";
    }
}
