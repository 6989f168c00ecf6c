package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds a write that escapes the transaction of one of Spring's local managers, which need not be a bean. */
final class LocalTransactions {
    private LocalTransactions() {}

    /** Returns a suspicion if the calling thread has a local transaction in another database than this one. */
    static @Nullable Suspicion besideWriteTo(String resource) {
        for (Map.Entry<Object, Object> bound :
                TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (bound.getKey() instanceof DataSource source && bound.getValue() instanceof ConnectionHolder holder) {
                String other = databaseInTransaction(source, holder);
                if (other != null && !other.equals(resource)) {
                    return new Suspicion(
                            RiskKind.OWN_TRANSACTION_MANAGERS,
                            "",
                            "a local transaction in " + other + ", which is not Nemcon's, also writes to " + resource);
                }
            }
        }
        return null;
    }

    /** Nemcon's connections are in auto-commit mode until a local manager turns that off. */
    private static @Nullable String databaseInTransaction(DataSource source, ConnectionHolder holder) {
        try {
            return holder.getConnectionHandle() != null
                            && source.isWrapperFor(NemconDataSource.class)
                            && !holder.getConnection().getAutoCommit()
                    ? source.unwrap(NemconDataSource.class).name().value()
                    : null;
        } catch (SQLException | RuntimeException ended) {
            return null;
        }
    }
}
