package io.nemcon.xa.postgresql;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.text.Durations;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;

/** Lets the doctor examine PostgreSQL. Taking a transaction id makes a branch one that wrote, so no table is needed. */
final class PostgresProbe implements Examinee {

    private final AdapterSettings settings;

    /** Whether the driver sets a savepoint before each statement, and goes back to it when that is refused. */
    private boolean savesItself;

    PostgresProbe(AdapterSettings settings) {
        this.settings = settings;
    }

    @Override
    public CommitMode mode() {
        return settings.mode() == Mode.LOCAL ? CommitMode.LOCAL : CommitMode.TWO_PHASE_SQL;
    }

    @Override
    public Facts facts() {
        return PostgresFacts.examined(settings);
    }

    @Override
    public void write(Connection handle) throws SQLException {
        Queries.execute(handle, "select pg_current_xact_id()");
    }

    @Override
    public void fail(Connection handle) throws SQLException {
        savesItself = handle.unwrap(PGConnection.class).getAutosave() == AutoSave.ALWAYS;
        Queries.execute(handle, "select 1/0");
    }

    @Override
    public String session(Connection handle) throws SQLException {
        return Queries.single(handle, "select pg_backend_pid()", row -> Integer.toString(row.getInt(1)));
    }

    /**
     * Waits first for the session to end by itself: ending it by force leaves a line in the server's log. Behind a
     * pooler the session has ended with the client's connection, and its backend serves others.
     */
    @Override
    public void endSession(String session) throws SQLException {
        int pid = Integer.parseInt(session);
        Duration timeout = settings.verifyTimeout().dividedBy(2);
        try (PostgresInspection server = PostgresInspection.open(settings)) {
            if (server.isPooled() || isGone(server, pid, timeout)) {
                return;
            }
            server.text("select pg_terminate_backend(" + pid + ")");
            if (!isGone(server, pid, timeout)) {
                throw new SQLException("backend " + pid + " did not end within " + Durations.exact(timeout.toMillis()));
            }
        }
    }

    private static boolean isGone(PostgresInspection server, int pid, Duration timeout) throws SQLException {
        Deadline deadline = new Deadline(timeout);
        while (server.text("select pid from pg_stat_activity where pid = " + pid) != null) {
            if (!deadline.pause()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean listsBranchesOfTrials() {
        return true;
    }

    @Override
    public boolean preparesAfterRefusedStatements() {
        return savesItself;
    }

    @Override
    public void cleanUp(BranchId branch) {
        // a transaction id leaves nothing behind
    }
}
