package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.risk.WriteTargets;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.text.Tokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Notes for the DBA, shown before an installation is run. */
final class Notes {

    /** Releases of the same days, of which 11.4.5 was tried. */
    private static final Pattern REFUSING_INSERT_SELECT =
            Pattern.compile("^(?:10\\.6\\.21|10\\.11\\.11|11\\.4\\.5|11\\.7\\.2)\\b.*");

    private Notes() {}

    /** @param redoOnly whether the installation captures for the redo log and guards nothing */
    static String leftOut(WatchedTable table, boolean redoOnly) {
        return "table " + table.name() + " is left out: it has no primary key, so "
                + (redoOnly ? "the redo log lacks its changes" : "transactions in undo mode can't write to it")
                + "; ALTER TABLE " + table.quoted() + " ADD PRIMARY KEY (...), and install again";
    }

    /** Names the routines that write to other databases. A branch that calls one does not show that in its SQL. */
    static List<String> ofRoutines(String database, Map<String, List<Tokens>> routines) {
        List<String> notes = new ArrayList<>();
        routines.forEach((name, bodies) -> WriteTargets.otherThan(database, bodies)
                .ifPresent(other -> notes.add("the routine " + name + " writes to the database " + other
                        + ", which this undo log does not cover: do not call it in a transaction over several"
                        + " databases")));
        return notes;
    }

    static List<String> of(Catalog catalog, List<WatchedTable> tables) throws SQLException {
        List<String> notes = new ArrayList<>();
        String version = String.valueOf(catalog.text("SELECT VERSION()"));
        if (REFUSING_INSERT_SELECT.matcher(version).matches()) {
            notes.add("MariaDB " + version
                    + " has a bug that affects all triggers, not only Nemcon's: INSERT INTO table (columns) SELECT"
                    + " fails"
                    + " with \"Column cannot be null\" if the table has a BEFORE trigger; use a later release, or omit"
                    + " the column list");
        }
        notes.add("TRUNCATE and ALTER TABLE fire no triggers, so they bypass the undo log: do not grant the"
                + " application's user ALTER or DROP on "
                + (tables.size() == 1 ? "this table" : "these tables"));
        notes.add("the undo log's tables are in the same database: grant the application's user privileges on the"
                + " application's tables only, not on the whole database, so that it cannot modify the undo"
                + " log");
        return notes;
    }
}
