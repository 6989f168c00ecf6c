package io.nemcon.xa.undo.install;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Generates the SQL that installs, updates and removes the undo log in one kind of database. Reads the catalog, and
 * changes nothing itself. Connections are lent, in auto-commit mode, and have to be those of the tables' owner.
 * Thread-safe.
 */
public interface UndoSchema {

    /** Returns the driver's properties for a connection that is opened to install, check or remove the undo log. */
    default Map<String, String> driverProperties() {
        return Map.of();
    }

    /**
     * Returns the script that captures and guards these tables, in addition to those already captured; empty if nothing
     * has to be done. After an update of Nemcon or a change to a table, it brings the installation up to date and keeps
     * undecided branches.
     */
    Script install(Connection connection, Choice choice) throws SQLException;

    /**
     * Returns the script that removes what would keep captured tables from being altered or dropped. {@link #install}
     * restores that.
     */
    default Script makeWay(Connection connection) throws SQLException {
        return new Script(List.of(), List.of(), List.of());
    }

    /** Returns the script that removes the undo log. Refused while a branch is undecided. */
    Script uninstall(Connection connection) throws SQLException;

    /** Returns the captured tables; empty if nothing is installed. */
    default List<Captured> captured(Connection connection) throws SQLException {
        return List.of();
    }

    /**
     * Returns the differences from the installed state; empty if there are none. Has to be fast: called again and
     * again.
     */
    List<Difference> verify(Connection connection) throws SQLException;

    /**
     * Which tables to capture, and for which roles.
     *
     * @param tables names as users write them, with or without schema
     * @param capture what to record of each change
     * @param roles roles that the application connects as, which are granted the rights that they need; empty if that
     *     is done by hand
     * @param all whether to capture all tables; then none is named
     */
    record Choice(List<String> tables, Capture capture, List<String> roles, boolean all) {

        /** Chooses all tables if none is named. */
        public Choice(List<String> tables, Capture capture, List<String> roles) {
            this(tables, capture, roles, tables.isEmpty());
        }

        public Choice {
            tables = List.copyOf(tables);
            roles = List.copyOf(roles);
        }
    }

    /** Extent of what is recorded of each change. */
    enum Capture {
        /** Old and new images, and guards: for undo mode. */
        UNDO,
        /** Images only, of transactions that the database prepares itself: to put back what it lost. */
        REDO
    }

    /**
     * A captured table.
     *
     * @param table name as users write it, with its schema if that is not the default one
     * @param images name of the table that holds its images
     */
    record Captured(String table, Capture capture, String images) {}

    /**
     * SQL statements to run, in order.
     *
     * @param steps empty if nothing has to be done
     * @param refusals tables that can't be guarded; if there are any, nothing may be run
     * @param notes for the DBA, in sentences
     */
    record Script(List<Step> steps, List<Difference> refusals, List<String> notes) {
        public Script {
            steps = List.copyOf(steps);
            refusals = List.copyOf(refusals);
            notes = List.copyOf(notes);
        }
    }

    /**
     * One statement.
     *
     * @param why its purpose in one line; empty if that is obvious
     */
    record Step(String why, String sql) {}

    /**
     * Something about a table, or about the installation, that is not as it has to be.
     *
     * @param table empty if it is about the installation
     * @param fix the remedy, as a command or a statement if there is one
     */
    record Difference(String table, String words, String mend) {
        public String sentence() {
            return (table.isEmpty() ? "" : "table " + table + ": ") + words + (mend.isEmpty() ? "" : "; " + mend);
        }
    }
}
