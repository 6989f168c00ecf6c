package io.nemcon.xa.innodb.tables;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.spi.AdapterSettings;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * SQL for the table in which branches leave their commit markers. Immutable.
 *
 * <p>A branch inserts its row right before it ends, so others see the row exactly if the branch committed. The row also
 * makes every branch write: one that only read could be prepared, but not committed from another connection, and a
 * crash of the server would lose it.
 *
 * <p>A row is removed long after its transaction is over. Then its absence no longer proves a rollback, so each removal
 * first raises the purge watermark, in the same transaction: the highest prepared_at that was ever removed of this
 * group and resource. It is a row of the same table, under a key that no branch can have (a sequence counts from 1). If
 * a branch has no row and is at or below the purge watermark, nothing is known of it. No clock has to be right for
 * this: a wrong one delays removals or leaves more outcomes unknown, but makes no answer false.
 *
 * <p>A branch that another database may decide inserts a second row, with the DeciderTag in connection_id. It has the
 * form of the commit marker of a one-phase commit, so the table needs no further column, and agents of every release
 * remove it when it is old.
 *
 * <p>The table is created by the first branch that needs it, not before: migration tools want an empty schema, and
 * whoever cleans a schema drops this table too. So nothing is known of a branch that is older than the table either.
 */
public final class WitnessTable {

    public static final String NAME = "nemcon_witness";

    /**
     * Property that names the table's schema. It is among the driver's properties, where every program that knows this
     * database can set it; the driver ignores it.
     */
    public static final String SCHEMA_PROPERTY = "nemcon.witnessSchema";

    /** SQL expression for the present time in microseconds since 1970, whatever time zone the session has. */
    public static final String NOW = "TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))";

    /** Reads the schemas in which this user sees such a table. */
    public static final String SCHEMAS =
            "SELECT TABLE_SCHEMA FROM information_schema.TABLES WHERE TABLE_NAME = '" + NAME + "'";

    private static final String SINCE = "Nemcon, since ";
    private static final long SECOND_MICROS = 1_000_000;

    /** Incarnation, session and sequence that sort before every real one; {@link #HIGHEST_SESSION} sorts behind. */
    private static final String LOWEST_SESSION = "00".repeat(20);

    /** Too short for a branch. */
    private static final String NUMBER_KEY = "'number'";

    private static final String HIGHEST_SESSION = "ff".repeat(20);
    private static final String HIGHEST_BQUAL = "ff".repeat(12);

    private final String schema;
    private final String table;

    public WitnessTable(String schema) {
        this.schema = schema;
        this.table = "`" + schema.replace("`", "``") + "`." + NAME;
    }

    /** The table in the schema that the settings name, else in the database of the URL; null if neither names one. */
    public static @Nullable WitnessTable of(AdapterSettings settings, @Nullable String database) {
        String named = settings.properties().get(SCHEMA_PROPERTY);
        String schema = named == null ? database : named;
        return schema == null ? null : new WitnessTable(schema);
    }

    /** The name with its schema, because a session may be in another database by now. */
    public String name() {
        return table;
    }

    public String schema() {
        return schema;
    }

    /** Reads a column of the server's catalog, such as the table's engine or age; no row if the table is missing. */
    public String catalog(String column) {
        return "SELECT " + column + " FROM information_schema.TABLES WHERE TABLE_SCHEMA = " + text(schema)
                + " AND TABLE_NAME = '" + NAME + "'";
    }

    /** A name or text as an SQL literal. */
    public static String text(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    public String create() {
        return "CREATE TABLE IF NOT EXISTS " + table + " (branch VARBINARY(40) NOT NULL PRIMARY KEY, connection_id"
                + " BIGINT UNSIGNED NOT NULL, server_started BIGINT NOT NULL,"
                + " prepared_at BIGINT NOT NULL, one_phase BOOLEAN NOT NULL, KEY"
                + " (prepared_at)) ENGINE=InnoDB";
    }

    /**
     * Fails if the user may not create the table, and else does nothing: the server checks the rights first, and then
     * finds two columns of one name. That error is handled in SQL, because the driver logs errors that reach it.
     */
    public String tryToMake() {
        return "BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR " + InnoDbErrors.DUPLICATE_COLUMN + ", "
                + InnoDbErrors.TABLE_EXISTS + " BEGIN END; CREATE TABLE " + table + " (branch INT, branch INT); END";
    }

    /**
     * Fails if the user may not read and write rows of the table, and else does nothing. For use while there is no
     * table.
     */
    public String tryToWrite() {
        return "BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR " + InnoDbErrors.NO_SUCH_TABLE
                + " BEGIN END; INSERT INTO "
                + table + " (branch) SELECT '' FROM DUAL WHERE FALSE; UPDATE " + table
                + " SET prepared_at = 0 WHERE FALSE; DELETE FROM " + table + " WHERE FALSE; DO (SELECT COUNT(*) FROM "
                + table + "); END";
    }

    /** Inserts the row of a branch, and returns its {@code prepared_at}. */
    public String insert(BranchId branch, Owner owner, CommitKind kind) {
        return insert(values(branch, owner.connectionId(), owner.serverStarted(), kind));
    }

    /** Inserts the row of a branch that votes, and one that says who decides. Returns their {@code prepared_at}. */
    public String insertVote(BranchId branch, Owner owner, DeciderTag decider) {
        String vote = values(branch, owner.connectionId(), owner.serverStarted(), CommitKind.TWO_PHASES);
        if (!branch.mayBeDecidedElsewhere() || decider.equals(DeciderTag.UNKNOWN)) {
            return insert(vote);
        }
        return insert(vote + ", " + values(deciderKey(branch), decider.value(), 0, CommitKind.ONE_PHASE));
    }

    /** The key of the row that says who decides this branch: its own, with a bit that no branch's number has. */
    public static BranchId deciderKey(BranchId branch) {
        return new BranchId(branch.gtrid(), branch.resourceHash(), branch.number() | Integer.MIN_VALUE);
    }

    private String insert(String values) {
        return "INSERT INTO " + table + " (branch, connection_id, server_started, prepared_at, one_phase) VALUES "
                + values + " RETURNING prepared_at";
    }

    private static String values(BranchId key, long connectionId, long serverStarted, CommitKind kind) {
        return "(" + InnoDbXid.key(key) + ", " + connectionId + ", " + serverStarted + ", " + NOW + ", " + kind.stored()
                + ")";
    }

    /** Reads how many rows the branch has, and the horizon of its group and resource; both of one moment. */
    public String ask(BranchId branch) {
        return "SELECT (SELECT COUNT(*) FROM " + table + " WHERE branch = " + InnoDbXid.key(branch)
                + "), (SELECT prepared_at FROM " + table + " WHERE branch = "
                + purgeWatermarkKey(branch.gtrid().group(), branch.resourceHash()) + ")";
    }

    public String findMarker(BranchId branch) {
        return "SELECT 1 FROM " + table + " WHERE branch = " + InnoDbXid.key(branch);
    }

    /** Finds the purge watermark of the branch's group and resource if it has reached this {@code prepared_at}. */
    public String findPurge(BranchId branch, long preparedAt) {
        return "SELECT 1 FROM " + table + " WHERE prepared_at >= " + preparedAt + " AND branch = "
                + purgeWatermarkKey(branch.gtrid().group(), branch.resourceHash());
    }

    /** Finds a row from before this {@code prepared_at}, which shows that the table has not been emptied since. */
    public String findOlder(long preparedAt) {
        return "SELECT 1 FROM " + table + " WHERE prepared_at < " + preparedAt + " LIMIT 1";
    }

    /** Creates the table, and records in its comment since when it exists. */
    public String create(long nowMicros) {
        return create() + " COMMENT='" + SINCE + nowMicros + "'";
    }

    /**
     * Reads since when the table exists: a branch with a higher {@code prepared_at} would have its row there. No row if
     * the table is missing. If the table was created by hand, the server knows the time in seconds only, and forgets it
     * when the table's files are copied: so the result may be too late, never too early.
     */
    public String since() {
        return "SET STATEMENT time_zone = '+00:00' FOR "
                + catalog("IF(TABLE_COMMENT REGEXP '^" + SINCE + "[0-9]{1,18}$', CAST(SUBSTRING(TABLE_COMMENT, "
                        + (SINCE.length() + 1)
                        + ") AS SIGNED), TIMESTAMPDIFF(MICROSECOND, '1970-01-01', CREATE_TIME) + "
                        + SECOND_MICROS + ")");
    }

    /**
     * Reads key, owner, kind of commit and age of these branches. Only a dirty read finds a branch while it is
     * prepared.
     */
    public String rows(List<BranchId> branches) {
        return "SELECT branch, connection_id, server_started, one_phase + 0, " + NOW + " - prepared_at FROM " + table
                + " WHERE branch IN (" + branches.stream().map(InnoDbXid::key).collect(Collectors.joining(", ")) + ")";
    }

    /**
     * Reads the owners of these branches whose connection is gone, as far as this user may see. Needs a dirty read, as
     * {@link #rows} does.
     */
    public String departed(List<BranchId> branches) {
        return "SELECT connection_id, server_started FROM " + table + " WHERE branch IN ("
                + branches.stream().map(InnoDbXid::key).collect(Collectors.joining(", "))
                + ") AND connection_id NOT IN (SELECT ID FROM information_schema.PROCESSLIST)";
    }

    /**
     * Reads rows of a group and resource that have a minimum age (?) and follow a position (?, ?, ?): oldest first,
     * with a maximum number (?).
     */
    public String old(GroupId group, long resourceHash) {
        return "SELECT branch, prepared_at, one_phase, " + NOW + " - prepared_at FROM " + table
                + " WHERE prepared_at <= " + NOW + " - ? AND (prepared_at > ? OR (prepared_at = ? AND branch > ?))"
                + " AND branch > X'" + group + LOWEST_SESSION + HIGHEST_BQUAL + "' AND branch <= X'" + group
                + HIGHEST_SESSION + HIGHEST_BQUAL + "' AND SUBSTRING(branch, 29, 8) = X'" + hex(resourceHash)
                + "' ORDER BY prepared_at, branch LIMIT ?";
    }

    /** Sets a new horizon (?), unless the present one is higher. */
    public String raisePurgeWatermark(GroupId group, long resourceHash) {
        return "INSERT INTO " + table + " (branch, connection_id, server_started, prepared_at, one_phase) VALUES ("
                + purgeWatermarkKey(group, resourceHash) + ", 0, 0, ?, FALSE)"
                + " ON DUPLICATE KEY UPDATE prepared_at = GREATEST(prepared_at, VALUES(prepared_at))";
    }

    /**
     * Deletes the rows of these branches. The join looks up each key, whereas for an IN list the server may scan the table
     * and wait at the row of a prepared branch. With {@code sql_safe_updates} it would refuse to scan the list of keys.
     */
    public String remove(List<BranchId> branches) {
        String keys = branches.stream().map(InnoDbXid::key).collect(Collectors.joining("), (", "(", ")"));
        return "SET STATEMENT sql_safe_updates = 0 FOR DELETE " + table
                + " FROM (SELECT NULL AS branch UNION ALL VALUES " + keys + ") AS purged STRAIGHT_JOIN " + table
                + " FORCE INDEX (PRIMARY) ON " + table + ".branch = purged.branch";
    }

    /** Finds this table, or that of decisions beside it. */
    public String anyOfOurs() {
        return "SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = " + text(schema) + " AND TABLE_NAME IN ('"
                + NAME + "', '" + MariaDbDecisionTable.NAME + "') LIMIT 1";
    }

    /**
     * Inserts the row with the number by which this table is known, unless it is there; makes the table before, if that
     * is missing. Errors are handled in SQL, because the driver logs those that reach it.
     */
    public String tryToNumber(long number) {
        return "BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; IF NOT EXISTS (" + catalog("1")
                + ") THEN EXECUTE IMMEDIATE CONCAT(" + text(create() + " COMMENT='" + SINCE) + ", " + NOW
                + ", CHAR(39)); END IF; INSERT IGNORE INTO " + table
                + " (branch, connection_id, server_started, prepared_at, one_phase) VALUES (" + NUMBER_KEY + ", "
                + number + ", 0, " + NOW + ", FALSE); END";
    }

    public String number() {
        return "SELECT connection_id FROM " + table + " WHERE branch = " + NUMBER_KEY;
    }

    private static String purgeWatermarkKey(GroupId group, long resourceHash) {
        return "X'" + group + LOWEST_SESSION + hex(resourceHash) + "00000000'";
    }

    private static String hex(long value) {
        return HexFormat.of().toHexDigits(value);
    }
}
