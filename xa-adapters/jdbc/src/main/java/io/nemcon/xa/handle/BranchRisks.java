package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.text.SqlText;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the statements and the commit of one branch for risks. Thread-safe once its checks are set. */
public final class BranchRisks {

    private final BranchContext context;

    /** This and the next are set before another thread knows the branch. */
    private @Nullable StatementRisks risks;

    private CatalogChecks.OfBranch catalog = CatalogChecks.OfBranch.NONE;

    /** The call by which a handle that had changed rows has tried to commit them; null if there was none. */
    private volatile @Nullable String refusedCommit;

    BranchRisks(BranchContext context) {
        this.context = context;
    }

    /** Has the statements checked for risks. Call it before {@link WorkGate#newHandle}. */
    public void checkStatements(StatementRisks ofBranch, CatalogChecks.OfBranch checks) {
        risks = ofBranch;
        catalog = checks;
    }

    /** Checks the risks of work that changes rows. Work without SQL is that of an updatable result set. */
    void beforeChange(SqlText text) throws SQLException {
        if (text.changesRows()) {
            context.beforeChange();
            catalog.beforeChange(text);
        } else if (!text.isEmpty()) {
            catalog.beforeQuery(text);
        }
    }

    /** Called after work that has succeeded. */
    void afterWork(SqlText text) {
        for (SqlText statement : text.statements()) {
            if (statement.isDefinition()) {
                catalog.schemaChanged(statement);
            }
        }
    }

    void beforeOwnStatements() {
        catalog.beforeOwnStatements();
    }

    void onRefusedCommit(String call) {
        refusedCommit = call;
    }

    /** Records the risks of committing this work. Returns the message of one that is refused. */
    public Optional<String> checkCommit() {
        return checkRefusedCommit().or(catalog::checkCommit);
    }

    private Optional<String> checkRefusedCommit() {
        String call = refusedCommit;
        if (call == null || risks == null) {
            return Optional.empty();
        }
        return risks.checkCommit(
                RiskKind.LIBRARY_COMMIT,
                risks.resource(),
                "Code has written to " + risks.resource() + " and has ignored that its " + call
                        + " was refused, so it does not know that its work would commit now");
    }

    /** Reports what only the end of the branch shows; see {@link CatalogChecks.OfBranch#afterEnd}. */
    public void afterEnd() throws SQLException {
        catalog.afterEnd();
    }
}
