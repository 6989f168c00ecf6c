package io.nemcon.xa.decision;

import io.nemcon.xa.diagnosis.Finding;
import java.sql.Connection;
import java.sql.SQLException;

/** Says, for the doctor and the log, who decides the transactions of a database and why. Creates nothing. */
public final class DecisionCheck {

    public static final String CHECK = "decision table";

    /** Name of the finding that says who decides. */
    public static final String DECIDED_BY = "decided by";

    /** The finding for a kind of database that is not on the allow-list in any configuration. */
    public static final Finding NEVER = byGroup(ServerState.NOT_POSTGRESQL);

    private DecisionCheck() {}

    /**
     * Checks whether this user may write the table of decisions, or create it when it is needed.
     *
     * @param user named in the GRANT that fixes it
     */
    public static Finding of(DecisionTable table, Connection connection, String user) throws SQLException {
        boolean there = table.isThere(connection);
        String hindrance = there ? "" : table.hindranceToMake(connection);
        if (!(there ? table.mayWrite(connection) : hindrance.isEmpty())) {
            return Finding.note(
                    CHECK,
                    table.name()
                            + (there ? " can't be written by this user" : " does not exist, and " + hindrance)
                            + ", so this database can't be the last resource. Its transactions with other resources"
                            + " need two-phase commit or undo mode, and their decisions are written to Nemcon's own log",
                    table.mend(user));
        }
        return Finding.ok(
                CHECK,
                there
                        ? table.name() + " can be written"
                        : table.name()
                                + " will be created by the first transaction that uses this"
                                + " database as its last resource");
    }

    /**
     * Returns who decides under {@code DecidedBy.AUTO}. It is a note if a guarantee is weaker than with the group.
     *
     * @param mustDecide whether the database can't prepare
     */
    public static Finding decidedBy(DecisionTable table, Connection connection, boolean mustDecide)
            throws SQLException {
        if (of(table, connection, "").verdict() != Finding.Verdict.OK) {
            return mustDecide
                    ? Finding.note(
                            DECIDED_BY,
                            "no database, so this one must be the only resource in its transactions: it can't"
                                    + " prepare, and it can't be the last resource because this user can't write "
                                    + table.name(),
                            "")
                    : byGroup("this user can't write or create " + table.name());
        }
        return decidedBy(table.state(connection), mustDecide);
    }

    static Finding decidedBy(ServerState state, boolean mustDecide) {
        if (mustDecide) {
            return Finding.note(
                    DECIDED_BY,
                    ("this database (last resource commit), because it can't prepare. That is weaker than a decision by"
                                    + " the group: while it is unreachable, transactions in doubt keep their locks in"
                                    + " the other databases. " + state.weakness())
                            .strip(),
                    "");
        }
        return state.unsuitable().isEmpty()
                ? Finding.ok(
                        DECIDED_BY,
                        "this database (last resource commit), because it is a single PostgreSQL server that is"
                                + " reached directly and forces its commits to disk. If a transaction uses several"
                                + " such databases, only one of them is the last resource")
                : byGroup(state.unsuitable());
    }

    /** Returns the finding for a database that never decides, for this reason. */
    static Finding byGroup(String because) {
        return Finding.ok(DECIDED_BY, "the group or another database, not this one, because " + because);
    }
}
