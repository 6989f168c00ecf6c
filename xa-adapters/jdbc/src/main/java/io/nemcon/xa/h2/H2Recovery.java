package io.nemcon.xa.h2;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.NumberedPlace;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.engine.DatabaseRecovery;
import io.nemcon.xa.local.QualifiedTable;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.transaction.xa.XAException;
import org.h2.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * An H2 database as its agent sees it. H2 tells no age and keeps no witness.
 */
final class H2Recovery extends DatabaseRecovery<Connection> {

    private final H2XaDataSource source;
    private final H2Prepared prepared;
    private final AgentsDecisions decisions;

    /** Whether the last {@link #place} had a number. */
    private boolean numberTold;

    /** Whether that number has been dropped since, so that {@link #place} has to create another one. */
    private boolean numberLost;

    H2Recovery(AdapterSettings settings, H2XaDataSource source, H2Prepared prepared) {
        super(settings.name());
        this.decisions = new AgentsDecisions(
                connection -> new QualifiedTable(connection, connection.getSchema()),
                this::onConnection,
                settings.verifyTimeout());
        this.source = source;
        this.prepared = prepared;
    }

    @Override
    protected Connection connect() throws SQLException {
        return source.plainConnection();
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
        return ask(H2Prepared::names).stream()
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

    /** Another application may use this database in local mode. */
    @Override
    public DecisionRecords decisions() {
        return decisions;
    }

    private <T> T onConnection(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
        return ask(task::run);
    }

    private String finish(Listed branch, boolean commit) throws ResourceUnreachableException {
        BranchId id = branch.branch();
        if (id != null && prepared.isOwned(id)) {
            return "the transaction that owns the branch is still finishing it in this process";
        }
        return finish(open -> {
            try {
                if (id == null || !prepared.finishParked(id, commit)) {
                    H2Prepared.finish(open, branch.text(), commit);
                }
                return ACKNOWLEDGED;
            } catch (XAException e) {
                return String.valueOf(e.getMessage());
            }
        });
    }

    /** Always UNKNOWN: H2 keeps no witness. */
    @Override
    public Testimony ask(BranchId branch, Witness witness) {
        return Testimony.UNKNOWN;
    }

    @Override
    public boolean isNumbered() {
        return false;
    }

    @Override
    public boolean mayBeSetBack() {
        return connection() == null || numberLost;
    }

    @Override
    public @Nullable NumberedPlace place() throws ResourceUnreachableException {
        NumberedPlace place = ask(open -> Optional.ofNullable(H2Place.of(open))).orElse(null);
        numberTold = place != null && place.number() != null;
        numberLost = false;
        return place;
    }

    /** Deletes nothing, but notices if somebody has emptied the database. */
    @Override
    public boolean tidy() throws ResourceUnreachableException {
        numberLost = numberTold && !ask(H2Place::isNumbered);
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
    public String signOfOtherLedger(GroupId own) throws ResourceUnreachableException {
        String sign = ask(open -> H2LastLedger.signOfOther(open, own));
        return sign.isEmpty() ? decisions.signOfOtherLedger(own) : sign;
    }

    @Override
    public String statementToFinish(Listed listed, Decision decision) {
        return H2Prepared.statement(listed.text(), decision == Decision.COMMIT);
    }
}
