package io.nemcon.xa;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.xa.handle.CatalogChecks;
import io.nemcon.xa.handle.StatementRisks;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.text.SqlText;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Has the statements of a data source's branches checked for risks, in whatever mode. Thread-safe. */
final class StatementChecks {

    private final AdapterSettings settings;

    /** Null until a connection has told which database this is. */
    private volatile @Nullable CatalogChecks catalog;

    /** @param settings with the mode that the database really has */
    StatementChecks(AdapterSettings settings) {
        this.settings = settings;
    }

    /** Call this before the application gets a handle of the branch. */
    void apply(WorkBranch branch, BranchContext context, Connection connection) {
        if (branch instanceof TwoPhaseBranch checked) {
            StatementRisks risks = new StatementRisks(
                    RiskRegistry.of(settings.risks()), settings.name().value(), context);
            checked.checkStatements(risks, checksOf(connection, risks));
        }
    }

    private CatalogChecks.OfBranch checksOf(Connection connection, StatementRisks risks) {
        try {
            CatalogChecks known = catalog;
            return (known == null ? choose(connection) : known).ofBranch(connection, risks);
        } catch (SQLException broken) { // The branch's first statement fails for the same reason.
            return CatalogChecks.OfBranch.NONE;
        }
    }

    private CatalogChecks choose(Connection connection) throws SQLException {
        CatalogChecks chosen = LocalDialect.of(connection).catalogChecks(settings);
        synchronized (this) {
            CatalogChecks first = catalog;
            if (first != null) {
                return first;
            }
            catalog = chosen;
            return chosen;
        }
    }

    void schemaChanged(SqlText statement) {
        CatalogChecks known = catalog;
        if (known != null) {
            known.schemaChanged(statement);
        }
    }
}
