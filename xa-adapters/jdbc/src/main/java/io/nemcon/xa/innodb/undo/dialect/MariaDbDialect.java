package io.nemcon.xa.innodb.undo.dialect;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.BranchNumbers;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;
import java.util.Optional;

/** SQL for MariaDB, from 10.6 on. */
public final class MariaDbDialect implements Dialect {

    @Override
    public Step numbers() {
        return new Step(
                "generates branch numbers; a session can read only the last number that it generated itself",
                "CREATE SEQUENCE IF NOT EXISTS nemcon_number INCREMENT BY 0 CACHE 1000 ENGINE=InnoDB");
    }

    @Override
    public BranchNumbers redoNumbers() {
        return BranchNumbers.SEQUENCE;
    }

    @Override
    public String draw() {
        return "";
    }

    @Override
    public String next() {
        return "NEXTVAL(nemcon_number)";
    }

    @Override
    public String mine() {
        return "LASTVAL(nemcon_number)";
    }

    @Override
    public Step told() {
        return new Step(
                "tracks the number of the newest committed row of nemcon_news",
                "CREATE SEQUENCE IF NOT EXISTS nemcon_told INCREMENT BY 0 CACHE 1000 ENGINE=InnoDB");
    }

    @Override
    public List<Step> startTelling() {
        return List.of(new Step(
                "adds a starting row, so that waiting writers never search past the end of nemcon_news, even after a"
                        + " dump was restored",
                "INSERT IGNORE INTO nemcon_news (number, behind) SELECT next_not_cached_value, 0 FROM nemcon_told"));
    }

    @Override
    public String tell() {
        return "EXECUTE IMMEDIATE CONCAT('DO SETVAL(nemcon_told, ', @nemcon_inserted, ')');";
    }

    @Override
    public String readTold() {
        return "SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;";
    }

    @Override
    public String drawTold() {
        return "";
    }

    @Override
    public String nextTold() {
        return "(SELECT next_not_cached_value FROM nemcon_told)";
    }

    @Override
    public String pauseSeconds() {
        return "0.002";
    }

    @Override
    public String refusal(String what) {
        return "LEFT(CONCAT(" + what
                + ", ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),\n"
                + "        IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300)";
    }

    @Override
    public String declareImage(WatchedTable table) {
        return "DECLARE nemcon_image ROW TYPE OF " + Names.image(table) + ";";
    }

    @Override
    public String selectImage(WatchedTable table) {
        return "SELECT * INTO nemcon_image";
    }

    @Override
    public String image(String column) {
        return "nemcon_image." + column;
    }

    @Override
    public String each(String row, List<String> columns, String query) {
        return "FOR " + row + " IN (" + query + ") DO";
    }

    @Override
    public String of(String row, String column) {
        return row + "." + column;
    }

    @Override
    public String endEach(String row) {
        return "END FOR;";
    }

    /** One statement does both. */
    @Override
    public String commitVoted(String entry) {
        return "UPDATE nemcon_branch FORCE INDEX (branch) SET state = 'C', worker = IF((@nemcon_ended := CONCAT(@nemcon_ended, "
                + entry
                + ")) IS NULL, NULL, NULL)\n      WHERE gtrid = of_gtrid AND bqual = of_bqual AND state = 'V';";
    }

    @Override
    public String impatient(String statement) {
        return "SET STATEMENT innodb_lock_wait_timeout = 0 FOR " + statement;
    }

    @Override
    public String cleanOwn() {
        return "";
    }

    @Override
    public boolean stampsLate() {
        return false;
    }

    @Override
    public boolean mayDemandKeys() {
        return false;
    }

    @Override
    public List<Step> mark(WatchedTable table) {
        return List.of(new Step(
                "records which branch last wrote each row; SELECT * does not show this column",
                "ALTER TABLE " + table.quoted() + " ADD COLUMN IF NOT EXISTS " + Names.MARK
                        + " BIGINT INVISIBLE DEFAULT NULL"));
    }

    @Override
    public List<Step> unmark(String table) {
        return List.of(new Step(
                "", "ALTER TABLE IF EXISTS " + SqlPieces.name(table) + " DROP COLUMN IF EXISTS " + Names.MARK));
    }

    @Override
    public List<Step> triggers(WatchedTable table, List<Step> triggers) {
        return triggers;
    }

    @Override
    public List<Step> replacing(List<Step> steps) {
        return steps;
    }

    @Override
    public Optional<String> deprivedUsersQuery() {
        return Optional.empty();
    }

    @Override
    public String hash(String text) {
        return "MD5(" + text + ")";
    }

    @Override
    public String generated() {
        return "IS_GENERATED";
    }

    @Override
    public String defaultValue(Column column, String value, String extra) {
        return value;
    }

    /**
     * The catalog returns each key's columns together and in order. Sorting by name would mix up keys whose long names
     * it cuts.
     */
    @Override
    public String orderOfKeys() {
        return "";
    }
}
