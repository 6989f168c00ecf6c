package io.nemcon.xa.h2;

import io.nemcon.agent.NumberedPlace;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.Door;
import io.nemcon.xa.local.QualifiedTable;
import io.nemcon.xa.recovery.DatabaseModeRecovery;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.transaction.xa.XAException;
import org.h2.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The recovery agent's access to an H2 database in two-phase mode. H2 does not report the age of a prepared branch, and
 * keeps no commit markers.
 */
final class H2Recovery extends DatabaseModeRecovery<Connection> {

    private final Door connections;
    private final H2PreparedBranches preparedBranches;

    /** Whether the database identity that {@link #place} last returned included the random id. */
    private boolean databaseIdReported;

    /**
     * Whether the constant with the random id has been dropped since it was reported, so that {@link #place} has to
     * create a new one.
     */
    private boolean databaseIdDropped;

    H2Recovery(AdapterSettings settings, H2XaDataSource source, H2PreparedBranches preparedBranches) {
        this(settings, withinMs -> source.plainConnection(), preparedBranches);
    }

    H2Recovery(AdapterSettings settings, Door connections, H2PreparedBranches preparedBranches) {
        super(settings, Mode.TWO_PHASE);
        this.connections = connections;
        this.preparedBranches = preparedBranches;
    }

    @Override
    protected Connection connect() throws SQLException {
        return connections.open(settings.verifyTimeout().toMillis());
    }

    @Override
    protected String message(SQLException error) {
        return String.valueOf(error.getMessage());
    }

    @Override
    protected boolean refused(SQLException error) {
        return error.getErrorCode() == ErrorCode.TRANSACTION_NOT_FOUND_1;
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        return ask(H2Recovery::listPrepared);
    }

    static List<Listed> listPrepared(Connection connection) throws SQLException {
        return H2PreparedBranches.listPreparedNames(connection).stream()
                .map(text -> new Listed(H2Names.parse(text), text, 0))
                .toList();
    }

    @Override
    public String commit(Listed branch) throws ResourceUnreachableException {
        return finish(branch, true);
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return finish(branch, false);
    }

    @Override
    protected DecisionTable decisionTable(Connection connection) throws SQLException {
        return new QualifiedTable(connection, connection.getSchema());
    }

    @Override
    public <T> T withConnection(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
        return ask(task::run);
    }

    private String finish(Listed branch, boolean commit) throws ResourceUnreachableException {
        BranchId id = branch.branch();
        if (id != null && preparedBranches.isOwnedByTransaction(id)) {
            return "the transaction that owns the branch is still finishing it in this process";
        }
        return finish(open -> {
            try {
                if (id == null || !preparedBranches.finishOnParkedConnection(id, commit)) {
                    H2PreparedBranches.finish(open, branch.text(), commit);
                }
                return ACKNOWLEDGED;
            } catch (XAException e) {
                return String.valueOf(e.getMessage());
            }
        });
    }

    /** Returns UNKNOWN, because H2 keeps no commit markers. */
    @Override
    public Testimony ask(BranchId branch, Witness commitMarker) {
        return Testimony.UNKNOWN;
    }

    @Override
    public boolean isNumbered() {
        return false;
    }

    @Override
    public boolean mayBeSetBack() {
        return connection() == null || databaseIdDropped;
    }

    @Override
    public @Nullable NumberedPlace place() throws ResourceUnreachableException {
        NumberedPlace identity =
                ask(open -> Optional.ofNullable(H2Identity.of(open))).orElse(null);
        databaseIdReported = identity != null && identity.number() != null;
        databaseIdDropped = false;
        return identity;
    }

    /**
     * Deletes nothing, but detects whether the database's id constant has been dropped, as happens when the database is
     * emptied.
     */
    @Override
    public boolean tidy() throws ResourceUnreachableException {
        databaseIdDropped = databaseIdReported && !ask(H2Identity::hasIdConstant);
        return false;
    }

    @Override
    public boolean mayBeMistaken() {
        return true;
    }

    @Override
    public boolean hasWitness() {
        return false;
    }

    @Override
    public String statementToFinish(Listed listed, Decision decision) {
        return H2PreparedBranches.finishSql(listed.text(), decision == Decision.COMMIT);
    }
}
