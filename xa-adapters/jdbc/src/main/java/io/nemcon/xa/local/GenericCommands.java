package io.nemcon.xa.local;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.twophase.BranchCommands;
import java.sql.Connection;
import java.sql.SQLException;

/** What the commands of a branch have in common if nothing but the interfaces of JDBC is assumed of its driver. */
public abstract class GenericCommands<C extends Connection, W extends LocalWork> implements BranchCommands {

    protected final BranchId id;
    protected final AdapterSettings settings;
    protected final C connection;
    protected final WorkGate gate;
    protected final W work;

    private boolean answersLimited;
    private int networkTimeoutBefore = -1;

    protected GenericCommands(BranchId id, AdapterSettings settings, C connection, WorkGate gate, W work) {
        this.id = id;
        this.settings = settings;
        this.connection = connection;
        this.gate = gate;
        this.work = work;
    }

    /** Applies the answer timeout until {@link #reset}, if the driver has a network timeout. */
    protected final void limitAnswers() {
        if (answersLimited) {
            return;
        }
        answersLimited = true;
        try {
            Connection driver = DriverConnections.unwrapFully(connection);
            int before = driver.getNetworkTimeout();
            int limitMs = (int) Math.min(settings.answerTimeout().toMillis(), Integer.MAX_VALUE);
            driver.setNetworkTimeout(Runnable::run, limitMs);
            networkTimeoutBefore = before;
        } catch (SQLException unsupportedOrLost) {
            onLimitFailed(unsupportedOrLost);
        } catch (RuntimeException | AbstractMethodError notKnown) {
            // the driver has no such timeout
        }
    }

    protected void onLimitFailed(SQLException unsupportedOrLost) {}

    @Override
    public final void reset() throws SQLException {
        if (connection.isClosed()) {
            throw new SQLException("the connection is closed", "08003");
        }
        resetSession();
        if (networkTimeoutBefore >= 0) {
            DriverConnections.unwrapFully(connection).setNetworkTimeout(Runnable::run, networkTimeoutBefore);
        }
        networkTimeoutBefore = -1;
    }

    /** Makes the session fit for another branch, or throws. */
    protected abstract void resetSession() throws SQLException;

    @Override
    public final ObservedWork work() {
        return work;
    }

    @Override
    public final void cancel() throws SQLException {
        gate.running().cancel();
    }

    @Override
    public final String message(SQLException error) {
        return String.valueOf(error.getMessage()).replace('\n', ' ') + " [SQLState " + error.getSQLState() + "]";
    }

    @Override
    public final String details() {
        return work.firstFailure();
    }
}
