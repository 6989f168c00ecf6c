package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import java.sql.SQLException;

/** Records the risks of one branch's statements. Thread-safe. */
public record StatementRisks(RiskRegistry registry, String resource, BranchContext context) {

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
