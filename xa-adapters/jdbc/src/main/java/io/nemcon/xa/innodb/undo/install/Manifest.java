package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * SQL of the hash by which the server itself notices that a watched table, its keys or its triggers are not as they
 * were installed.
 */
final class Manifest {

    private static final Pattern ROUTINE = Pattern.compile("CREATE OR REPLACE (?:TRIGGER|PROCEDURE|FUNCTION)");

    /** Whether no routine of somebody else can run within a statement, and hide that a part of it was undone. */
    private static final String PLAIN =
            "NOT EXISTS (SELECT 1 FROM information_schema.ROUTINES r WHERE r.ROUTINE_TYPE <> 'PROCEDURE'"
                    + " AND r.ROUTINE_SCHEMA NOT IN ('sys', 'mysql') AND r.ROUTINE_NAME NOT LIKE 'nemcon\\\\_%')";

    /** The body of a trigger without comments and white space, which a dump does not preserve. */
    private static final String WITHOUT_COMMENTS =
            "REGEXP_REPLACE(ACTION_STATEMENT, '(--|#)[^\\n]*|/[*](?s:.*?)[*]/|[[:space:]]+', '')";

    private Manifest() {}

    /** The name has the character set of the catalog. With another one the server reads the names of all tables. */
    static Step function(Dialect dialect) {
        return new Step(
                "returns a hash of a table's columns, keys and triggers",
                SqlTemplate.of("checks.sql", "manifest")
                        .with(
                                "hashColumns",
                                dialect.hash(
                                        "GROUP_CONCAT(COLUMN_NAME, ' ', COLUMN_TYPE, ' ', IFNULL(COLLATION_NAME, ''), ' ', IS_NULLABLE, "
                                                + dialect.generated() + " ORDER BY ORDINAL_POSITION)"))
                        .with(
                                "hashKeys",
                                dialect.hash(
                                        "GROUP_CONCAT(INDEX_NAME, ' ', COLUMN_NAME, ' ', IFNULL(SUB_PART, 0) ORDER BY INDEX_NAME, SEQ_IN_INDEX)"))
                        .with(
                                "hashParents",
                                dialect.hash(
                                        "GROUP_CONCAT(CONSTRAINT_NAME, ' ', REFERENCED_TABLE_NAME, ' ', UPDATE_RULE, DELETE_RULE ORDER BY CONSTRAINT_NAME)"))
                        .with(
                                "hashTriggers",
                                dialect.hash(
                                        "GROUP_CONCAT(TRIGGER_NAME, ' ', ACTION_TIMING, EVENT_MANIPULATION, ACTION_ORDER, IF(TRIGGER_NAME LIKE 'nemcon\\\\_%', ACTION_STATEMENT, "
                                                + WITHOUT_COMMENTS + ")\n"
                                                + "      ORDER BY ACTION_TIMING, EVENT_MANIPULATION, ACTION_ORDER)"))
                        .with(
                                "hashAll",
                                dialect.hash("CONCAT_WS(' ', columns_now, keys_now, parents_now, triggers_now)"))
                        .text());
    }

    /**
     * Ends an installation.
     *
     * @param tables those that are watched
     * @param release the installation's {@link #release}
     */
    static Step damage(List<WatchedTable> tables, String release) {
        return new Step(
                "lists the tables that were altered or created after the installation, which make an undo unsafe;"
                        + " returns no names if there are none",
                SqlTemplate.of("checks.sql", "damage")
                        .with("release", release)
                        .with("tiedTables", LeftOut.TIED)
                        .with("newTables", LeftOut.UNKNOWN)
                        .with(
                                "triggersCount",
                                tables.stream()
                                                .allMatch(table ->
                                                        table.triggers().isEmpty())
                                        ? PLAIN
                                        : "FALSE")
                        .text());
    }

    /** Stands for the text of all these triggers and routines: another release may have others for the same tables. */
    static String release(List<Step> steps) {
        CRC32 sum = new CRC32();
        for (Step step : steps) {
            if (ROUTINE.matcher(step.sql()).lookingAt()) {
                sum.update(step.sql().getBytes(StandardCharsets.UTF_8));
            }
        }
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    static boolean isInstalled(Catalog catalog) throws SQLException {
        return catalog.text("SELECT 1 FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = DATABASE() AND"
                        + " ROUTINE_NAME = 'nemcon_manifest'")
                != null;
    }

    /** The same of what is installed; null if that is older than this. */
    static @Nullable String installedRelease(Catalog catalog) throws SQLException {
        return catalog.text(
                "SELECT ROUTINE_COMMENT FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = DATABASE() AND"
                        + " ROUTINE_NAME = 'nemcon_damage'");
    }
}
