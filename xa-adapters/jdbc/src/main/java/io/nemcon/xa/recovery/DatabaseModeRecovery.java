package io.nemcon.xa.recovery;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.engine.DatabaseRecovery;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;

/** The recovery of two-phase mode or undo mode, over a connection that also serves questions about decisions. */
public abstract class DatabaseModeRecovery<C extends AutoCloseable> extends DatabaseRecovery<C>
        implements ModeRecovery {

    protected final AdapterSettings settings;
    private final Mode mode;
    private final AgentsDecisions decisions;

    protected DatabaseModeRecovery(AdapterSettings settings, Mode mode) {
        super(settings.name());
        this.settings = settings;
        this.mode = mode;
        this.decisions = new AgentsDecisions(this::decisionTable, this::withConnection, settings.verifyTimeout());
    }

    /** Returns the table of applications that use this database as their last resource, in whichever mode. */
    protected abstract DecisionTable decisionTable(Connection connection) throws SQLException;

    @Override
    public final DecisionRecords decisions() {
        return decisions;
    }

    @Override
    public final Mode mode() {
        return mode;
    }

    @Override
    public final AdapterSettings settings() {
        return settings;
    }

    /** Returns the refusal to finish a branch of another transaction manager. */
    protected static String foreign(Listed listed) {
        return listed.text() + " was not created by Nemcon, so Nemcon does not commit or roll it back";
    }
}
