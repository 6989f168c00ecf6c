package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.agent.NumberedPlace;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.inspection.InnoDbInspection.PreparedRow;
import io.nemcon.xa.innodb.tables.CommitKind;
import io.nemcon.xa.innodb.tables.MariaDbDecisionTable;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.twophase.XaRecovery;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A MariaDB database as its agent sees it. A branch can be finished only once its own connection is gone. */
public final class MariaDbRecovery extends XaRecovery {

    private final WitnessTable table;
    private final OldWitnesses sweep;
    private final RecoveredCommits recovered;
    private final Departures departures = new Departures();
    private final LivingOwners livingOwners = new LivingOwners(System::nanoTime);

    /** Whether the witness table has told its number over this connection. Without a table there is none to tell. */
    private boolean numberTold;

    /** Whether the table was seen since it was last asked for its number. */
    private boolean tableSeen;

    public MariaDbRecovery(AdapterSettings settings, WitnessTable table) {
        super(settings);
        this.recovered = new RecoveredCommits(settings.mode() == Mode.TWO_PHASE);
        this.table = table;
        this.sweep = new OldWitnesses(table, settings.name());
    }

    @Override
    protected DecisionTable decisionTable(Connection connection) {
        return new MariaDbDecisionTable(table.schema());
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        return askPrimary(inspection -> {
            List<Listed> listed = preparedWithAges(inspection);
            List<BranchId> ours =
                    listed.stream().map(Listed::branch).filter(Objects::nonNull).toList();
            livingOwners.retain(ours);
            recovered.listed(inspection, ours);
            if (ours.isEmpty() || !inspection.isThere(table)) {
                return described(inspection, listed, Map.of());
            }
            tableSeen = true;
            inspection.noteDepartures(table, ours, departures);
            return described(inspection, listed, inspection.uncommittedRows(table, ours));
        });
    }

    /**
     * Adds what the rows tell of the branches. Those without a row here, such as another database's or transaction
     * manager's, age from when they were first seen.
     */
    private List<Listed> described(InnoDbInspection inspection, List<Listed> listed, Map<BranchId, PreparedRow> rows)
            throws SQLException {
        List<Listed> described = new ArrayList<>();
        for (Listed one : listed) {
            BranchId branch = one.branch();
            PreparedRow row = branch == null ? null : rows.get(branch);
            long ageMs = row == null ? one.preparedAgoMs() : Math.max(one.preparedAgoMs(), row.ageMs());
            DeciderTag decider = row == null ? DeciderTag.UNKNOWN : row.decider();
            boolean onePhase = branch != null && isOnePhase(inspection, branch, row);
            described.add(new Listed(branch, one.text(), ageMs, false, decider, onePhase));
        }
        return described;
    }

    /** Whether this branch was sent its commit without a vote, so that no decision will come. */
    private boolean isOnePhase(InnoDbInspection inspection, BranchId branch, @Nullable PreparedRow row)
            throws SQLException {
        if (row != null) {
            return row.kind() != CommitKind.TWO_PHASES;
        }
        return branch.resourceHash() == name().hash()
                && recovered.doubtAbout(inspection, branch).isEmpty();
    }

    @Override
    public String commit(Listed branch) throws ResourceUnreachableException {
        return commit(branch, false);
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return rollback(branch, false);
    }

    /** Leaves a branch to its owner for a while, if that is alive and connected. */
    @Override
    public String commit(Listed branch, boolean ownerAlive) throws ResourceUnreachableException {
        return finish(branch, ownerAlive, true);
    }

    /**
     * Leaves a branch to its owner for a while, as {@link #commit(Listed, boolean)} does. Refuses a one-phase commit.
     */
    @Override
    public String rollback(Listed branch, boolean ownerAlive) throws ResourceUnreachableException {
        return finish(branch, ownerAlive, false);
    }

    private String finish(Listed listed, boolean ownerAlive, boolean commit) throws ResourceUnreachableException {
        BranchId branch = listed.branch();
        if (branch == null) {
            return foreign(listed);
        }
        return askPrimary(inspection -> finish(inspection, branch, ownerAlive, commit));
    }

    /**
     * Reads the prepared list anew: since it was read last the owner may have ended the branch, and its connection may
     * serve another transaction.
     */
    private String finish(InnoDbInspection inspection, BranchId branch, boolean ownerAlive, boolean commit)
            throws SQLException {
        PreparedRow row = inspection.rowOf(table, branch);
        if (!inspection.isPrepared(branch)) {
            return branch + " is no longer prepared";
        }
        String doubt = row == null ? recovered.doubtAbout(inspection, branch) : "";
        if (!doubt.isEmpty()) {
            return branch + " has no row in " + table.name() + " that tells whose branch it is, so it is left"
                    + " prepared: "
                    + doubt;
        }
        CommitKind kind = row == null ? CommitKind.ONE_PHASE : row.kind();
        if (!commit && kind != CommitKind.TWO_PHASES) {
            return branch + " cannot be rolled back, because the application has already sent a one-phase commit for"
                    + " it";
        }
        String busy = row == null ? "" : endOwner(inspection, branch, row.owner(), ownerAlive);
        if (!busy.isEmpty()) {
            return busy;
        }
        if (kind == CommitKind.ONE_PHASE) {
            return answerTo(() -> RecoveredCommits.commit(inspection, name(), branch));
        }
        return answerTo(commit ? () -> inspection.commitPrepared(branch) : () -> inspection.rollbackPrepared(branch));
    }

    /**
     * Ends the branch's own connection, which has to be gone before others can end the branch. Returns an empty text
     * once it is; else why it is not.
     */
    private String endOwner(InnoDbInspection inspection, BranchId branch, Owner owner, boolean ownerAlive)
            throws SQLException {
        if (ownerAlive && inspection.sees(owner) && livingOwners.keeps(branch)) {
            return "the application that owns the branch is alive and still holds connection " + owner.connectionId()
                    + ", so it gets more time to finish the branch itself";
        }
        return end(inspection, owner);
    }

    private String end(InnoDbInspection inspection, Owner owner) throws SQLException {
        Deadline deadline = new Deadline(settings.verifyTimeout());
        try {
            while (!inspection.end(owner, departures)) {
                if (!deadline.pause()) {
                    return "connection " + owner.connectionId() + ", which holds the branch, was killed but has not"
                            + " ended yet";
                }
            }
        } catch (SQLException e) {
            if (InnoDbErrors.is(e, InnoDbErrors.NOT_OWNER_OF_THREAD)) {
                return InnoDbErrors.message(e) + "; run GRANT CONNECTION ADMIN ON *.* TO the agent's user";
            }
            throw e;
        }
        return ACKNOWLEDGED;
    }

    @Override
    protected Testimony marker(InnoDbInspection server, BranchId branch, Witness witness) throws SQLException {
        return server.ask(table, branch, witness);
    }

    /** Old commit markers may be waiting too. */
    @Override
    public boolean tidy() throws ResourceUnreachableException {
        return super.tidy() || sweep.hasBacklog();
    }

    @Override
    public boolean mayBeSetBack() {
        return connection() == null || !numberTold && tableSeen;
    }

    @Override
    public NumberedPlace place() throws ResourceUnreachableException {
        return ask(inspection -> {
            NumberedPlace place = MariaDbPlace.of(inspection.connection(), table);
            numberTold = place.number() != null;
            tableSeen = false;
            return place;
        });
    }

    @Override
    public List<WitnessedBranch> oldWitnesses(GroupId group, int max) throws ResourceUnreachableException {
        return ask(inspection -> {
            numberTold = numberTold && MariaDbPlace.storedNumber(inspection.connection(), table) != null; // or dropped
            tableSeen |= !numberTold && MariaDbPlace.mayBeNumbered(inspection.connection(), table);
            return sweep.next(inspection, group, max);
        });
    }

    @Override
    public void removeWitnesses(GroupId group, List<BranchId> branches) throws ResourceUnreachableException {
        ask(inspection -> {
            sweep.remove(inspection, group, branches);
            return ACKNOWLEDGED;
        });
    }

    @Override
    protected String xid(BranchId branch) {
        return InnoDbXid.literal(branch);
    }

    @Override
    public boolean hasCommittedAny(List<BranchId> branches) throws ResourceUnreachableException {
        return askPrimary(server -> {
            for (BranchId branch : branches) {
                if (marker(server, branch, Witness.NONE) == Testimony.COMMITTED) {
                    return true;
                }
            }
            return false;
        });
    }
}
