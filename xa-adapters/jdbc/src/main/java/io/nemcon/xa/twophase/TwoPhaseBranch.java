package io.nemcon.xa.twophase;

import io.nemcon.client.internal.WaitingBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.xa.engine.BranchStateMachine;
import io.nemcon.xa.handle.CatalogChecks;
import io.nemcon.xa.handle.CoordinatedSetting;
import io.nemcon.xa.handle.StatementRisks;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.WorkBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A branch whose work is done over JDBC, on a connection of a pool. Threads: see {@link BranchStateMachine}. */
public final class TwoPhaseBranch extends BranchStateMachine implements WorkBranch, WaitingBranch {

    private final BranchId id;
    private final ResourceName resource;
    private final WorkGate gate;
    private final BranchCommands database;
    private final BranchConnection connection;

    /** Gives null if the database does not show its lock waits. Set before another thread knows the branch. */
    private Supplier<@Nullable ServerConnection> serverConnection = () -> null;

    private boolean behindPooler;

    /** Set before another thread knows the branch. */
    private @Nullable Function<Witness, CompletableFuture<Void>> commitListener;

    /** Completes when the listener no longer needs the branch's decision row. */
    private volatile CompletableFuture<Void> rowReleased = CompletableFuture.completedFuture(null);

    /** @param borrowed its connection, on which the branch has begun or begins with its first statement */
    public TwoPhaseBranch(
            BranchId id,
            AdapterSettings settings,
            BorrowedConnection borrowed,
            WorkGate gate,
            BranchCommands database) {
        this(id, settings, new BranchConnection(settings, borrowed, gate, database), gate, database);
    }

    private TwoPhaseBranch(
            BranchId id,
            AdapterSettings settings,
            BranchConnection connection,
            WorkGate gate,
            BranchCommands database) {
        super(id, Host.real(), settings.verifyTimeout(), connection, database);
        this.id = id;
        this.resource = settings.name();
        this.gate = gate;
        this.database = database;
        this.connection = connection;
    }

    /** Makes the lock waits of a direct connection known. Returns this branch. */
    public TwoPhaseBranch on(@Nullable ServerConnection known) {
        return on(() -> known, false);
    }

    /**
     * Makes its lock waits known. Returns this branch.
     *
     * @param pooled whether the server's connection passes to other clients when the branch is prepared or ended
     */
    public TwoPhaseBranch on(Supplier<@Nullable ServerConnection> known, boolean pooled) {
        serverConnection = known;
        behindPooler = pooled;
        return this;
    }

    /** See {@link io.nemcon.xa.handle.BranchRisks#checkStatements}. */
    public void checkStatements(StatementRisks risks, CatalogChecks.OfBranch checks) {
        gate.risks().checkStatements(risks, checks);
    }

    /** See {@link WorkGate#setWhenCoordinated}. */
    public void setWhenCoordinated(@Nullable CoordinatedSetting setting) {
        gate.setWhenCoordinated(setting);
    }

    @Override
    public void onCoordinated() {
        gate.onCoordinated(database.work().any());
    }

    /** Sets what is called from {@link #committedOnOwnConnection}. A decision row is kept until its result completes. */
    public void onCommit(@Nullable Function<Witness, CompletableFuture<Void>> listener) {
        commitListener = listener;
    }

    @Override
    protected void committedOnOwnConnection(Witness witness) {
        if (commitListener != null) {
            rowReleased = commitListener.apply(witness);
        }
    }

    @Override
    public void decisionCarriedOut() {
        var unused = rowReleased.thenRun(super::decisionCarriedOut);
    }

    @Override
    public @Nullable ServerConnection serverConnection() {
        return behindPooler && gate.running().isSealed() ? null : serverConnection.get();
    }

    @Override
    public boolean isWorking() {
        return gate.running().isBusy();
    }

    @Override
    public Connection newHandle() throws SQLException {
        return gate.newHandle();
    }

    @Override
    public boolean hasWritten() {
        try {
            return !looksReadOnly() || gate.running().isBusy() || database.hasWritten();
        } catch (SQLException unknown) {
            connection.lose();
            return true;
        }
    }

    @Override
    public boolean endIfIdle() {
        return database.canEndEarly()
                && looksReadOnly()
                && gate.endIfIdle(() -> endReadOnly().vote());
    }

    @Override
    public boolean hasSnapshot() {
        return database.work().any() && gate.keepsSnapshot() && !gate.allowsLateLock();
    }

    /** What is done over other connections does not overlap: phase two in undo mode, and the cancel of a statement. */
    @Override
    public boolean overlaps() {
        return connection.overlaps()
                && !gate.running().isBusy()
                && (!isPrepared() || (database.undoLog() == null && database.commitsWithFirstMessage()));
    }

    @Override
    public String toString() {
        return "branch " + id + " of " + resource;
    }
}
