package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells writers that wait for a branch of its end; see {@code GuardCheck}. Whoever ends branches writes a row with all
 * of them, and after the commit raises a sequence to its number: a sequence is the one thing that every transaction
 * reads as it is now, and without a lock. Rows up to that number never change any more, so a writer may read them with
 * locks.
 *
 * <p>A row gets its number before it is inserted. In between, another session may raise the sequence beyond that number,
 * and a writer may look for the row in vain, which it does only once. So the row is inserted again unless the sequence
 * is still below its number after the insert.
 *
 * <p>Each vote adds a row too, with the branch's number below zero: it stays locked as long as a writer works who
 * looked there, and nobody has to change it. A branch without such a row is over. All of it is one table, for each that
 * a trigger names costs every statement something.
 *
 * <p>{@code behind} is a number that was drawn when the row was written, from the sequence that branches have theirs
 * from: so nobody looks for the end of a branch where it had not voted yet.
 */
public final class EndNotifications {

    /**
     * A transaction that began before that does not wait for a branch that ended since, but takes it for one that never
     * voted.
     */
    private static final int KEPT_MS = 3_600_000;

    /** Number of rows that may be committed in another order than that of their numbers. */
    private static final int UNDER_WAY_MAX = 20;

    private EndNotifications() {}

    public static List<Step> tables(Dialect dialect) {
        List<Step> steps = new ArrayList<>();
        steps.add(dialect.told());
        steps.add(new Step(
                "notifies waiting writers of branches that were committed (C) or are being undone (U); rows with"
                        + " negative numbers list the branches that have passed phase one",
                """
                        CREATE TABLE IF NOT EXISTS nemcon_news (
                          number BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
                          behind BIGINT NOT NULL,
                          ended MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_bin NULL,
                          at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP
                        ) ENGINE=InnoDB"""));
        steps.addAll(dialect.startTelling());
        return steps;
    }

    /** With the vote, before its commit, when its place was drawn. */
    static String voted(Dialect dialect, String tx) {
        return "INSERT INTO nemcon_news (number, behind) VALUES (-" + tx + ", " + dialect.mine() + ");";
    }

    /** A branch in such a row. */
    static String entry(String tx, String what) {
        return "' ', " + tx + ", '=" + what + "'";
    }

    /**
     * Commits, and tells of it. Somebody who looked at the very moment may be in the way of one row, but not of the
     * next; so the session should wait for a lock some seconds at most.
     */
    static String commitAndTell(Dialect dialect, String ended) {
        return SqlTemplate.of("guards.sql", "commitAndNotify")
                .with("ended", ended)
                .with("drawNumber", dialect.draw())
                .with("nextNumber", dialect.next())
                .with("readNewest", dialect.readTold())
                .with("notify", dialect.tell())
                .text();
    }

    /** Sets {@code nemcon_behind} to null if the branch {@code nemcon_guard} has not voted, or is over for long. */
    public static String begin() {
        return "SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;";
    }

    /** What became of that branch, as the rows have it that were not looked at yet, the newest first: V if nothing. */
    public static String look(Dialect dialect) {
        return SqlTemplate.of("guards.sql", "lookUpState")
                .with("underWayMax", UNDER_WAY_MAX)
                .with("readNewest", dialect.readTold())
                .text();
    }

    /**
     * Removes what no writer needs any more. Whoever begins to wait for a branch that has been undecided for long need
     * not look through all that was told since.
     */
    static String clean(Dialect dialect) {
        return SqlTemplate.of("cleaning.sql", "cleanNotifications")
                .with(
                        "forEachEnded",
                        dialect.each(
                                "ended",
                                List.of("tx"),
                                "SELECT v.tx FROM (SELECT -number AS tx FROM nemcon_news WHERE number < 0 ORDER BY number DESC LIMIT branches_max) v LEFT JOIN nemcon_branch b ON b.tx = v.tx\n"
                                        + "    WHERE b.tx IS NULL OR b.state NOT IN ('V', 'U') AND b.since < now_ms - "
                                        + KEPT_MS))
                .with("endedTx", dialect.of("ended", "tx"))
                .with("endEnded", dialect.endEach("ended"))
                .with("drawNewest", dialect.drawTold())
                .with("nextNewest", dialect.nextTold())
                .with("underWayMax", UNDER_WAY_MAX)
                .with(
                        "forEachUndecided",
                        dialect.each(
                                "undecided",
                                List.of("tx"),
                                "SELECT b.tx FROM nemcon_branch b JOIN nemcon_news v ON v.number = -b.tx WHERE b.state IN ('V', 'U') AND v.behind < settled_behind LIMIT branches_max"))
                .with(
                        "advanceVote",
                        dialect.impatient("UPDATE nemcon_news SET behind = settled_behind WHERE number = -"
                                + dialect.of("undecided", "tx") + ";"))
                .with("endUndecided", dialect.endEach("undecided"))
                .with("cleanDialect", dialect.cleanOwn())
                .text();
    }
}
