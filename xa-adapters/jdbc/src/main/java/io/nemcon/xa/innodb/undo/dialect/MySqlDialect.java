package io.nemcon.xa.innodb.undo.dialect;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.BranchNumbers;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SQL for MySQL, from 8.0.30 on. MariaDB understands it too.
 *
 * <p>MySQL has no sequences. So each connection has a row with the number that it drew last, and only that connection
 * changes it. Waiting writers are told by an AUTO_INCREMENT counter, which is no part of any transaction either: a
 * writer inserts a row to learn its value, and a commit raises it by a large step.
 */
public final class MySqlDialect implements Dialect {

    /** How far each row of notifications raises the counter: by more than waiting writers do meanwhile. */
    private static final int STEP = 1 << 24;

    private static final String LOOK = "INSERT INTO nemcon_told () VALUES ()";

    private static final Pattern REPLACING =
            Pattern.compile("(?s)CREATE OR REPLACE ((?:TRIGGER|PROCEDURE|FUNCTION) (`(?:[^`]|``)+`|\\w+).*)");

    private static final Pattern MESSAGE = Pattern.compile("MESSAGE_TEXT = '((?:[^']|'')*)'");

    /** Matches local variables only: {@link #refusal} has cut the one of the session. */
    private static final Pattern MESSAGE_IN_VARIABLE =
            Pattern.compile("((?:RE)?SIGNAL (?:SQLSTATE '\\w+' )?SET (?:MYSQL_ERRNO = \\d+, )?MESSAGE_TEXT = )(\\w+)");

    private final Set<String> marked;

    /** @param marked tables that have the invisible column already: there is no ADD COLUMN IF NOT EXISTS */
    public MySqlDialect(Set<String> marked) {
        this.marked = Set.copyOf(marked);
    }

    @Override
    public Step numbers() {
        return new Step(
                "holds the last branch number that each connection generated",
                SqlTemplate.of("tables.sql", "mySqlNumbers").text());
    }

    @Override
    public BranchNumbers redoNumbers() {
        return BranchNumbers.AUTO_INCREMENT;
    }

    @Override
    public String draw() {
        return "REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); ";
    }

    @Override
    public String next() {
        return mine();
    }

    @Override
    public String mine() {
        return "(SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID())";
    }

    @Override
    public Step told() {
        return new Step(
                "this table's AUTO_INCREMENT counter tracks the newest committed row of nemcon_news",
                "CREATE TABLE IF NOT EXISTS nemcon_told (number BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY) ENGINE=InnoDB");
    }

    @Override
    public List<Step> startTelling() {
        return List.of(
                new Step("", LOOK),
                new Step(
                        "adds a starting row, so that waiting writers never search past the end of nemcon_news, even"
                                + " after a dump was restored",
                        "INSERT IGNORE INTO nemcon_news (number, behind) VALUES (" + nextTold() + ", 0)"));
    }

    /** A rollback leaves the counter as it is, and needs no write to disk. */
    @Override
    public String tell() {
        return "START TRANSACTION;\nINSERT INTO nemcon_told (number) VALUES (@nemcon_inserted * " + STEP
                + ");\nROLLBACK;";
    }

    @Override
    public String readTold() {
        return drawTold() + "SET @nemcon_told = " + nextTold() + " - 1;";
    }

    @Override
    public String drawTold() {
        return LOOK + "; ";
    }

    @Override
    public String nextTold() {
        return "(CAST(LAST_INSERT_ID() DIV " + STEP + " AS SIGNED) + 1)";
    }

    /** Grows with the time waited, because each look leaves a row. */
    @Override
    public String pauseSeconds() {
        return "LEAST(0.05, 0.002 + (UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits) / 20)";
    }

    /** Names the row last, where a long message is cut. */
    @Override
    public String refusal(String what) {
        return "LEFT(CONCAT(IF(@nemcon_state = 'U', 'being undone: ', 'not decided yet: '),"
                + " IFNULL(REPLACE(REPLACE(@nemcon_whose, ' of application ', ' of '), ', begun ', ', '), 'a younger transaction'), ': ', "
                + what + "), " + SqlPieces.MESSAGE_MAX + ")";
    }

    // ---- images: a variable for each column, called like that

    @Override
    public String declareImage(WatchedTable table) {
        return "DECLARE nemcon_op CHAR(1);"
                + SqlPieces.join(
                        table.columns(),
                        "",
                        column -> "\n  DECLARE " + column.oldName() + " " + column.bareType() + ";")
                + SqlPieces.join(
                        table.written(),
                        "",
                        column -> "\n  DECLARE " + column.newName() + " " + column.bareType() + ";");
    }

    @Override
    public String selectImage(WatchedTable table) {
        List<String> names = new ArrayList<>();
        table.columns().forEach(column -> names.add(column.oldName()));
        table.written().forEach(column -> names.add(column.newName()));
        return "SELECT i.op, " + SqlPieces.join(names, ", ", name -> "i." + name) + " INTO nemcon_op, "
                + String.join(", ", names);
    }

    @Override
    public String image(String column) {
        return column.equals("op") ? "nemcon_op" : column;
    }

    // ---- statements

    @Override
    public String each(String row, List<String> columns, String query) {
        String variables = SqlPieces.join(columns, ", ", column -> of(row, column));
        return "BEGIN\n  DECLARE no_more BOOLEAN DEFAULT FALSE;\n  DECLARE " + variables + " BIGINT;\n  DECLARE " + row
                + "_rows CURSOR FOR " + query
                + ";\n  DECLARE CONTINUE HANDLER FOR NOT FOUND SET no_more = TRUE;\n  OPEN " + row + "_rows;\n  each_"
                + row + ": LOOP\n  FETCH " + row + "_rows INTO " + variables + ";\n  IF no_more THEN LEAVE each_" + row
                + "; END IF;";
    }

    @Override
    public String of(String row, String column) {
        return row + "_" + column;
    }

    @Override
    public String endEach(String row) {
        return "END LOOP; CLOSE " + row + "_rows; END;";
    }

    @Override
    public String commitVoted(String entry) {
        String voted = " WHERE gtrid = of_gtrid AND bqual = of_bqual AND state = 'V'";
        return "SELECT MAX(CONCAT(" + entry + ")) INTO @nemcon_one FROM nemcon_branch FORCE INDEX (branch)" + voted
                + " FOR UPDATE;\n    SET @nemcon_ended = CONCAT(@nemcon_ended, IFNULL(@nemcon_one, ''));\n"
                + "    UPDATE nemcon_branch FORCE INDEX (branch) SET state = 'C'" + voted + ";";
    }

    /** For the rest of the session, which is an agent's. */
    @Override
    public String impatient(String statement) {
        return "SET SESSION innodb_lock_wait_timeout = 1; " + statement;
    }

    /**
     * Rows left by reading the counter, and those of closed connections. Only with the privilege PROCESS does the log's
     * owner see which are closed.
     */
    @Override
    public String cleanOwn() {
        return SqlTemplate.of("cleaning.sql", "cleanMySqlCounters")
                .with("deleteOld", impatient("DELETE FROM nemcon_told WHERE number < settled * " + STEP + ";"))
                .with(
                        "forEachClosed",
                        each(
                                "gone",
                                List.of("connection"),
                                "SELECT n.connection FROM nemcon_number n LEFT JOIN information_schema.PROCESSLIST p ON p.ID = n.connection"
                                        + " WHERE n.server = @@server_id AND n.at < NOW() - INTERVAL 1 DAY AND p.ID IS NULL AND EXISTS (SELECT 1 FROM"
                                        + " information_schema.USER_PRIVILEGES WHERE PRIVILEGE_TYPE = 'PROCESS' AND REPLACE(GRANTEE, '''', '') ="
                                        + " CURRENT_USER()) LIMIT branches_max"))
                .with("connection", of("gone", "connection"))
                .with("endClosed", endEach("gone"))
                .text();
    }

    // ---- definitions

    /**
     * In an UPDATE of several tables. That also stamps a row in which a NULL became NULL again and the column's default
     * is a value. Nothing before the change can tell, so a branch's statement is refused afterwards.
     */
    @Override
    public boolean stampsLate() {
        return true;
    }

    /** By {@code sql_require_primary_key}, as many managed ones are. */
    @Override
    public boolean mayDemandKeys() {
        return true;
    }

    @Override
    public List<Step> mark(WatchedTable table) {
        return marked.contains(table.name())
                ? List.of()
                : List.of(new Step(
                        "records which branch last wrote each row; SELECT * does not show this column",
                        "ALTER TABLE " + table.quoted() + " ADD COLUMN " + Names.MARK
                                + " BIGINT DEFAULT NULL INVISIBLE"));
    }

    @Override
    public List<Step> unmark(String table) {
        return marked.contains(table)
                ? List.of(new Step("", "ALTER TABLE " + SqlPieces.name(table) + " DROP COLUMN " + Names.MARK))
                : List.of();
    }

    /** Under a lock, so that no write comes between the old triggers and the new ones. */
    @Override
    public List<Step> triggers(WatchedTable table, List<Step> triggers) {
        List<Step> steps = new ArrayList<>();
        steps.add(new Step("", "LOCK TABLES " + table.quoted() + " WRITE"));
        steps.addAll(triggers);
        steps.add(new Step("", "UNLOCK TABLES"));
        return steps;
    }

    @Override
    public List<Step> replacing(List<Step> steps) {
        List<Step> all = new ArrayList<>();
        for (Step one : steps) {
            Step step = new Step(one.why(), withShortMessages(one.sql()));
            Matcher parts = REPLACING.matcher(step.sql());
            if (parts.matches()) {
                String kind = parts.group(1).substring(0, parts.group(1).indexOf(' '));
                all.add(new Step(step.why(), "DROP " + kind + " IF EXISTS " + parts.group(2)));
                all.add(new Step("", "CREATE " + parts.group(1)));
            } else {
                all.add(step);
            }
        }
        return all;
    }

    private static String withShortMessages(String sql) {
        String cut = MESSAGE.matcher(sql).replaceAll(text -> {
            String message = text.group(1).replace("''", "'");
            return Matcher.quoteReplacement("MESSAGE_TEXT = "
                    + SqlPieces.text(
                            message.length() <= SqlPieces.MESSAGE_MAX
                                    ? message
                                    : message.substring(0, SqlPieces.MESSAGE_MAX)));
        });
        return MESSAGE_IN_VARIABLE.matcher(cut).replaceAll("SET $2 = LEFT($2, " + SqlPieces.MESSAGE_MAX + "); $1$2");
    }

    /** DROP PROCEDURE removes the rights on it. Those on the view remain, and were given to the same users. */
    @Override
    public Optional<String> deprivedUsersQuery() {
        return Optional.of(
                "SELECT DISTINCT GRANTEE FROM information_schema.TABLE_PRIVILEGES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME ="
                        + " 'nemcon_branches' AND PRIVILEGE_TYPE = 'SELECT'");
    }

    @Override
    public boolean losesGrants() {
        return true;
    }

    // ---- the catalog

    /** From 9.6 on there is no MD5. */
    @Override
    public String hash(String text) {
        return "LEFT(SHA2(" + text + ", 256), 32)";
    }

    @Override
    public String generated() {
        return "IF(IFNULL(GENERATION_EXPRESSION, '') = '', 'NEVER', 'ALWAYS')";
    }

    /** The catalog has texts without their quotes, and expressions with a backslash before each quote and backslash. */
    @Override
    public String defaultValue(Column column, String value, String extra) {
        if (extra.contains("DEFAULT_GENERATED")) {
            return "(" + value.replaceAll("\\\\(.)", "$1") + ")";
        }
        boolean quoted = !column.dataType().equals("bit") && !column.isBinary();
        return "(" + (quoted ? SqlPieces.text(value) : value) + ")";
    }

    @Override
    public String orderOfKeys() {
        return " ORDER BY k.TABLE_NAME, k.CONSTRAINT_NAME, k.ORDINAL_POSITION";
    }
}
