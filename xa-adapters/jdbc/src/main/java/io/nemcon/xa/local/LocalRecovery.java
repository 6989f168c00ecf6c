package io.nemcon.xa.local;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.PlacePosition;
import io.nemcon.agent.Position;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.failover.FailoverDialect;
import io.nemcon.xa.recovery.ModeRecovery;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A database in local mode, as its agent sees it. It has no prepared branches, only decisions to ask for.
 */
final class LocalRecovery implements ModeRecovery {

    private static final String NEVER_PREPARED = "a database in local mode has no prepared branches";

    private final AdapterSettings settings;
    private final SharedConnection connection;

    private final AgentsDecisions decisions;
    private final CheckedServer checked;
    private final @Nullable FailoverDialect failover;

    /** Whether a scan has reached a primary. A data source may also be meant for a replica. */
    private boolean usesPrimary;

    LocalRecovery(
            AdapterSettings settings,
            SharedConnection connection,
            DecisionTable table,
            @Nullable FailoverDialect failover) {
        this.failover = failover;
        this.settings = settings;
        this.connection = connection;
        this.checked = new CheckedServer(this::withConnection, table);
        this.decisions = new AgentsDecisions(table, checked, settings.verifyTimeout());
    }

    @Override
    public Mode mode() {
        return Mode.LOCAL;
    }

    @Override
    public AdapterSettings settings() {
        return settings;
    }

    @Override
    public <T> T withConnection(AgentsDecisions.Task<T> question) throws ResourceUnreachableException {
        try {
            return connection.run(question);
        } catch (SQLException e) {
            throw new ResourceUnreachableException(
                    "resource " + settings.name() + " did not answer its agent: "
                            + JdbcPasswords.masked(String.valueOf(e.getMessage())),
                    e);
        }
    }

    @Override
    public ResourceName name() {
        return settings.name();
    }

    /** Gives up the connection to a former primary, where a scan would miss the branches of other modes. */
    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        FailoverDialect dialect = failover;
        if (dialect != null) {
            usesPrimary = withConnection(open -> {
                boolean readOnly = dialect.isReadOnly(open);
                if (readOnly && usesPrimary) {
                    throw new SQLException("the server has become read-only, so it is no longer the primary", "25006");
                }
                return !readOnly;
            });
        }
        return List.of();
    }

    @Override
    public String commit(Listed branch) {
        return NEVER_PREPARED;
    }

    @Override
    public String rollback(Listed branch) {
        return NEVER_PREPARED;
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) {
        return Testimony.UNKNOWN;
    }

    @Override
    public boolean hasWitness() {
        return false;
    }

    @Override
    public DecisionRecords decisions() {
        return decisions;
    }

    /** The agent also checks before it answers questions about decisions, once this has been true. */
    @Override
    public boolean mayBeSetBack() {
        return checked.isCheckDue();
    }

    @Override
    public Position<ResourceUnreachableException> evidenceOfCommits() throws ResourceUnreachableException {
        checked.beginCheck();
        return new PlacePosition<>(() -> null);
    }

    @Override
    public void close() {
        connection.release();
    }
}
