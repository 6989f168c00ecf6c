package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;

/**
 * The tables and procedures of one database whose work a rollback does not undo. Never changed after it was read.
 *
 * @param engines the engine of each table that has no transactions; it compares names as the server does
 * @param indirect what else writes to such tables, or commits
 */
record RiskyObjects(NavigableMap<String, String> engines, IndirectWrites indirect) {

    static final RiskyObjects NONE = new RiskyObjects(Collections.emptyNavigableMap(), IndirectWrites.NONE);

    static RiskyObjects read(Connection connection, String database, Mode mode) throws SQLException {
        Catalog catalog = Catalog.of(connection);
        NavigableMap<String, String> engines = catalog.engines(database);
        String ofUndoLog =
                mode == Mode.UNDO ? Objects.requireNonNullElse(Queries.text(connection, "SELECT DATABASE()"), "") : "";
        return new RiskyObjects(engines, IndirectWrites.read(catalog, database, engines, ofUndoLog));
    }

    /** Returns the catalog's spelling of this table's name; empty unless it is a table without transactions. */
    Optional<String> storedName(String table) {
        return engines.containsKey(table) ? Optional.of(engines.floorKey(table)) : Optional.empty();
    }

    /** Whether no statement can write to a table without transactions. */
    boolean isEmpty() {
        return engines.isEmpty() && indirect.isEmpty();
    }
}
