package io.nemcon.simulation.database;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.NotedDecision;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** An agent's access to a database by SQL. */
public final class SqlRecovery extends SimRecovery implements DecisionRecords {

    /** Age from which an agent looks after rows that their owner has not removed. */
    static final long OLD_MS = 2_000;

    private int decisionsTold;

    public SqlRecovery(SimDatabase database, Machine machine, Host host) {
        super(database, machine, host);
    }

    @Override
    public boolean commitsDurably(Listed branch) {
        return true;
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        return ask(open -> open.ask(() -> "list of prepared branches", database::list)).stream()
                .map(row -> new Listed(row.branch(), row.gid(), 0))
                .toList();
    }

    @Override
    public String commit(Listed branch) throws ResourceUnreachableException {
        return finish(branch, Decision.COMMIT);
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return finish(branch, Decision.ABORT);
    }

    private String finish(Listed branch, Decision decision) throws ResourceUnreachableException {
        return finish(open -> {
            open.ask(
                    () -> decision + " PREPARED " + Gids.message(Objects.requireNonNull(branch.branch())),
                    backend -> database.finish(branch.text(), decision, backend));
            return ACKNOWLEDGED;
        });
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) throws ResourceUnreachableException {
        long xid = Long.parseLong(witness.evidence());
        return ask(open -> open.ask(() -> "status of " + xid, backend -> database.status(xid)));
    }

    @Override
    public DecisionRecords decisions() {
        return this;
    }

    @Override
    public DecisionRecords.Answer ask(Gtrid gtrid, boolean mayRuleOut) throws ResourceUnreachableException {
        DecisionRecords.Answer answer =
                ask(open -> new SimDecisionStore(database, open).lookup(host).ask(gtrid, mayRuleOut));
        if (answer instanceof DecisionRecords.NotCommitted) {
            database.decisions().denied(gtrid);
        }
        return answer;
    }

    @Override
    public List<NotedDecision> old(GroupId group, int max) throws ResourceUnreachableException {
        int behind = decisionsTold;
        List<NotedDecision> old = ask(open -> open.ask(
                () -> "old decisions",
                backend -> database.decisions().old(TimeUnit.MILLISECONDS.toNanos(OLD_MS), behind, max)));
        decisionsTold = old.size() < max ? 0 : behind + max;
        return old;
    }

    @Override
    public void remove(List<Gtrid> gtrids) throws ResourceUnreachableException {
        ask(open -> open.ask(
                () -> "remove old decisions", backend -> database.decisions().remove(gtrids)));
    }
}
