package io.nemcon.xa.local;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.xa.decision.AgentsDecisions.Runner;
import io.nemcon.xa.decision.AgentsDecisions.Task;
import io.nemcon.xa.decision.DecisionTable;
import java.sql.SQLException;

/**
 * Runs an agent's questions about decisions only on a server that the agent has checked for lost commits. On a replica
 * that has taken over without them, a missing decision does not prove a rollback. Used by the agent's thread.
 */
final class CheckedServer implements Runner {

    private final Runner server;
    private final DecisionTable table;

    /** The run of the server at the last check; empty before the first one, and if the server does not tell it. */
    private volatile String checkedRun = "";

    private volatile boolean checkDue = true;

    CheckedServer(Runner server, DecisionTable table) {
        this.server = server;
        this.table = table;
    }

    boolean isCheckDue() {
        return checkDue;
    }

    @Override
    public <T> T run(Task<T> task) throws ResourceUnreachableException {
        try {
            return server.run(connection -> {
                if (!checkedRun.isEmpty()
                        && !table.queryServerIncarnation(connection).equals(checkedRun)) {
                    throw new SQLException(
                            "its server was restarted or replaced, and is checked for lost commits first");
                }
                return task.run(connection);
            });
        } catch (ResourceUnreachableException failed) {
            checkDue = true;
            throw failed;
        }
    }

    /** Begins a check of the server that answers now. */
    void beginCheck() throws ResourceUnreachableException {
        checkedRun = server.run(table::queryServerIncarnation);
        checkDue = false;
    }
}
