package io.nemcon.xa.recovery;

import io.nemcon.core.id.GroupId;
import io.nemcon.xa.internal.DatabaseRisks;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Lets embedded ledgers notice each other in a database that is reached with plain JDBC. Agent thread only. */
public final class LedgerSigns {

    private final boolean inMemory;
    private @Nullable RecoveryDialect dialect;
    private String obstacle = "";

    public LedgerSigns(AdapterSettings settings) {
        this.inMemory = new DatabaseRisks(settings).isInMemory();
    }

    /** Leaves this ledger's signs on a primary, and describes one of another ledger; empty if there is none. */
    public String signOfOther(Connection connection, GroupId own) throws SQLException {
        RecoveryDialect known = dialect == null ? RecoveryDialect.of(connection) : dialect;
        dialect = known;
        if (known == null) {
            obstacle = inMemory ? "" : "Nemcon has no adapter that could leave a sign in this database";
            return "";
        }
        String sign = known.isReadOnlyServer(connection) ? "" : known.showLedger(connection, own);
        obstacle = known.whyLedgersMissEachOther();
        return sign;
    }

    /** See {@link io.nemcon.agent.RecoverableResource#whyLedgersMissEachOther}. */
    public String obstacle() {
        return obstacle;
    }
}
