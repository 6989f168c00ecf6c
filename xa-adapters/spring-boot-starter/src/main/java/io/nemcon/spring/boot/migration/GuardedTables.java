package io.nemcon.spring.boot.migration;

import io.nemcon.xa.undo.Undo;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the undo log of the tables in a database's {@code undo-tables}. Does nothing if there are none. One thread. */
public final class GuardedTables {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedTables.class);

    private final Undo undo;
    private final List<String> tables;
    private boolean wayIsMade;

    public GuardedTables(DataSource owner, List<String> tables) {
        this.undo = Undo.in(owner);
        this.tables = tables;
    }

    /** Called before each migration, and so not at a start that has none, which other instances would notice. */
    public void makeWay() {
        if (tables.isEmpty() || wayIsMade) {
            return;
        }
        try {
            undo.makeWay();
            wayIsMade = true;
        } catch (SQLException failed) {
            throw new IllegalStateException(
                    "the undo log could not be prepared for the schema migrations: " + failed.getMessage(), failed);
        }
    }

    public void installBase() throws SQLException {
        undo.installBase().forEach(LOG::debug);
    }

    public void install() throws SQLException {
        if (!tables.isEmpty()) {
            List<String> notes = tables.contains("*") ? undo.installAll() : undo.install(tables.toArray(String[]::new));
            notes.forEach(LOG::info);
        }
    }
}
