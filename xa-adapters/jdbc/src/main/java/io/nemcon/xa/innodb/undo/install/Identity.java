package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.dialect.MySqlDialect;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;

/**
 * SQL that gives an undo log its id and its first number. From both the group sees that a database was set back to an
 * older state. MySQL has neither.
 */
public final class Identity {

    /** The server, as long as it stays where it is: its host and port, and a hash of what else it has of its own. */
    public static final String SERVER =
            "CONCAT(LEFT(@@hostname, 60), ':', @@port, '/', LEFT(SHA2(CONCAT_WS(' ', @@hostname,"
                    + " @@port, @@datadir, (SELECT MAX(VARIABLE_VALUE) FROM information_schema.GLOBAL_VARIABLES WHERE"
                    + " VARIABLE_NAME = 'SERVER_UID')), 256), 8))";

    private Identity() {}

    /**
     * Numbers begin at ten times the microseconds since 1970: above those of an undo log that was there before, and
     * above the times that two-phase commit leaves as witnesses. The group must not take either for lost transactions.
     */
    static List<Step> steps(Dialect dialect) {
        return dialect instanceof MySqlDialect
                ? List.of()
                : List.of(
                        new Step(
                                "the id of this undo log and its first branch number, which reveal a restore of the"
                                        + " database to an earlier state",
                                "ALTER TABLE nemcon_redo ADD COLUMN IF NOT EXISTS log_id VARCHAR(120) CHARACTER SET utf8mb4 NULL,"
                                        + " ADD COLUMN IF NOT EXISTS first_number BIGINT NULL"),
                        new Step(
                                "",
                                "UPDATE nemcon_redo SET first_number = UNIX_TIMESTAMP(SYSDATE(6)) * 10000000, log_id ="
                                        + " CONCAT(LEFT(SHA2(CONCAT(UUID(), RAND()), 256), 16), ' of ', " + SERVER
                                        + ") WHERE log_id IS NULL"),
                        new Step("", "SET @nemcon_first = (SELECT first_number FROM nemcon_redo)"),
                        new Step(
                                "advances the sequence to that first number, unless it is already higher",
                                "EXECUTE IMMEDIATE CONCAT('DO SETVAL(nemcon_number, ', @nemcon_first, ')')"));
    }
}
