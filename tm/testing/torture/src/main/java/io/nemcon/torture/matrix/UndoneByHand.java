package io.nemcon.torture.matrix;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.recovery.Listed;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.UndoRecovery;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Map;

/** Changes that a person with all rights can make, and should not, in a PostgreSQL database in undo mode. */
final class UndoneByHand {

    private UndoneByHand() {}

    /** Undoes the transaction's branch in that database, whatever is decided. */
    static void undo(BankLogin login, Gtrid gtrid) throws IOException, SQLException {
        AdapterSettings settings = new AdapterSettings(
                new ResourceName(login.database()),
                login.url(),
                login.user(),
                login.password(),
                Map.of(Mode.PROPERTY, login.mode()),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
        try (UndoRecovery branches = Undo.branches(settings)) {
            for (Listed listed : branches.prepared()) {
                BranchId branch = listed.branch();
                if (branch != null && branch.gtrid().equals(gtrid)) {
                    String why = branches.rollback(listed);
                    if (why.isEmpty()) {
                        return;
                    }
                    throw new IOException(branch + " can't be undone by hand: " + why);
                }
            }
            throw new IOException(gtrid + " has voted on nothing that could be undone by hand");
        } catch (ResourceUnreachableException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Adds a vote without any work, which nobody has requested. */
    static void vote(BankDatabase bank, BranchId branch) throws SQLException {
        HexFormat hex = HexFormat.of();
        PlainSql.execute(
                bank.plain(),
                "INSERT INTO nemcon.branch (tx, gtrid, bqual, state) VALUES (pg_current_xact_id(), '\\x"
                        + branch.gtrid() + "', '\\x" + hex.formatHex(branch.bqual()) + "', 'V')");
    }
}
