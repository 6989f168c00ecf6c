package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import java.sql.SQLException;
import java.util.Optional;

/** Records the risks of one branch's statements. Thread-safe. */
public record StatementRisks(RiskRegistry registry, String resource, BranchContext context) {

    /** Whether the transaction has another resource, a service or a lock at this moment. */
    public boolean isCoordinated() {
        return !context.isOnlyParticipant() || context.reliesOnLocks();
    }

    /** Whether the application or this transaction has something that the branch's work must be atomic with. */
    public boolean needsAtomicity() {
        return registry.hasSeveralResources() || isCoordinated();
    }

    /** Records a risk before the branch commits. Returns its message if it is refused. */
    public Optional<String> checkCommit(RiskKind kind, String subject, String detail) {
        Risk risk = registry.report(kind, subject, detail);
        return risk.status() == Risk.Status.REFUSED ? Optional.of(risk.message()) : Optional.empty();
    }

    /**
     * Records a risk before its statement runs.
     *
     * @throws SQLException if it is refused. The transaction can then only roll back
     */
    public void check(RiskKind kind, String subject, String detail) throws SQLException {
        try {
            registry.checkStatement(kind, subject, detail);
        } catch (SQLException refused) {
            context.setRollbackOnly("a statement was refused", refused);
            throw refused;
        }
    }
}
