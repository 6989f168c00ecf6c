package io.nemcon.xa.undo;

import java.sql.SQLException;

/**
 * Thrown when a row is not as the branch to undo left it: somebody changed it past the guard triggers. Or
 * when it can't be written back as it was. Nothing was undone. A person has to settle the row.
 */
public final class ChangedRowException extends SQLException {

    /** SQLState of this exception. Its class, NU, is in no standard. */
    public static final String STATE = "NU001";

    private static final long serialVersionUID = 1L;

    private final String table;
    private final String key;

    /**
     * @param key the row's key in readable form: {@code id=5}
     * @param difference as text: {@code balance is 70, the branch had left 90 and found 100}; or that the row is gone
     */
    public ChangedRowException(String table, String key, String difference) {
        this(table, key, " was changed by a write that bypassed the undo triggers: ", difference);
    }

    private ChangedRowException(String table, String key, String what, String cause) {
        super(
                (key.isEmpty() ? "a row" : "row " + key) + (table.isEmpty() ? "" : " of table " + table) + what + cause,
                STATE);
        this.table = table;
        this.key = key;
    }

    /**
     * Creates the exception for a row that nobody has changed, and that can't be written back all the same. Table and
     * key are empty if the database does not name them.
     */
    public static ChangedRowException notRestored(String table, String key, String cause) {
        return new ChangedRowException(table, key, " can't be restored: ", cause);
    }

    public String table() {
        return table;
    }

    public String key() {
        return key;
    }
}
