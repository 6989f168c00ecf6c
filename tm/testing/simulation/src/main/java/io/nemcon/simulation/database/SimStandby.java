package io.nemcon.simulation.database;

import io.nemcon.core.id.BranchId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The synchronous standby of a database. While it lags, the primary carries commands out but does not acknowledge them.
 * Then it either catches up, or is promoted without what it has missed. The invariants hear of a change only when the
 * standby has it, so they hold without any allowance for a failover.
 */
public final class SimStandby {

    private record Missed(BranchId branch, Runnable report) {}

    private final SimDatabase database;
    private final DatabaseTap tap;
    private final List<Missed> missed = new ArrayList<>();

    private boolean exists;

    /** What the standby has; null while it keeps up. */
    private @Nullable Store copy;

    private CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();

    SimStandby(SimDatabase database, DatabaseTap tap, boolean exists) {
        this.database = database;
        this.tap = tap;
        this.exists = exists;
    }

    public boolean exists() {
        return exists;
    }

    /** Overrides the random choice of whether the database has a standby. To be called before the world runs. */
    public void setExists(boolean exists) {
        this.exists = exists;
    }

    /** Lets it fall behind, if the database has one. */
    public void lag() {
        if (exists && copy == null) {
            copy = database.store().copy();
            caughtUp = new CompletableFuture<>();
        }
    }

    public void catchUp() {
        copy = null;
        takeMissed().forEach(one -> one.report().run());
        caughtUp.complete(true);
    }

    /** Kills the primary, and lets the standby take its place. Does nothing unless it lags. */
    public void promote() {
        Store standby = copy;
        if (standby == null) {
            return;
        }
        database.replaceBy(standby, "is replaced by its standby");
        copy = null;
        caughtUp = new CompletableFuture<>(); // the answers that waited for it are never sent
        takeMissed().stream()
                .map(Missed::branch)
                .distinct()
                .filter(branch -> !database.preparedBranches().contains(branch))
                .forEach(branch -> tap.rolledBack(database, branch, DatabaseTap.Hand.NOBODY, ""));
        database.start();
    }

    private List<Missed> takeMissed() {
        List<Missed> all = List.copyOf(missed);
        missed.clear();
        return all;
    }

    <T> CompletableFuture<T> whenReplicated(T answer) {
        return copy == null ? CompletableFuture.completedFuture(answer) : caughtUp.thenApply(done -> answer);
    }

    /** Reports a change of a branch once the standby has it. */
    void report(BranchId branch, Consumer<DatabaseTap> change) {
        if (copy == null) {
            change.accept(tap);
        } else {
            missed.add(new Missed(branch, () -> change.accept(tap)));
        }
    }
}
