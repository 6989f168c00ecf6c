package io.nemcon.xa.undo.proof;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import org.h2.api.Trigger;

/**
 * An application's trigger in H2: writes each change into the table {@code journal}, with the row's number {@code n}.
 */
public final class H2Journal implements Trigger {

    private int numberAt;

    @Override
    public void init(Connection connection, String schema, String trigger, String table, boolean before, int type)
            throws SQLException {
        numberAt = -1;
        try (ResultSet columns = connection.getMetaData().getColumns(null, schema, table, null)) {
            while (columns.next()) {
                if (columns.getString("COLUMN_NAME").toLowerCase(Locale.ROOT).equals("n")) {
                    numberAt = columns.getInt("ORDINAL_POSITION") - 1;
                }
            }
        }
    }

    @Override
    public void fire(Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
        Object[] row = newRow == null ? oldRow : newRow;
        String what = newRow == null ? "DELETE" : oldRow == null ? "INSERT" : "UPDATE";
        try (PreparedStatement insert = connection.prepareStatement("insert into journal (what, n) values (?, ?)")) {
            insert.setString(1, what);
            insert.setObject(2, row[numberAt]);
            insert.executeUpdate();
        }
    }
}
