package io.nemcon.benchmarks;

import io.nemcon.benchmarks.bank.BankServers;
import io.nemcon.benchmarks.bank.LogDatabase;
import io.nemcon.benchmarks.bank.ObsoleteRows;
import io.nemcon.benchmarks.load.LoadFigures;
import io.nemcon.benchmarks.load.LoadProcess;
import io.nemcon.benchmarks.load.ProcessorTime;
import io.nemcon.benchmarks.load.TurnPlan;
import io.nemcon.benchmarks.load.TurnResult;
import io.nemcon.benchmarks.system.SystemName;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A running system that has warmed up, and the accounting of its processor time. The time is read while the system is
 * at rest, before and after a turn, so that reading it disturbs no measurement. Used by one thread.
 */
final class Contestant {

    /** With fewer transactions, the fixed costs of a clean-up would hide those for each transaction. */
    private static final int CLEAN_UP_TRANSACTIONS_MIN = 1_000;

    private static final Duration CLEAN_UP_TIMEOUT = Duration.ofMinutes(3);
    private static final long DECISIONS_POLL_MS = 200;
    private static final long PURGE_POLL_MS = 500;

    private final SystemName system;
    private final LoadProcess application;
    private final List<Long> nodes;
    private final @Nullable LogDatabase logDatabase;
    private final @Nullable BankServers servers;
    private ProcessorTime lateCleanUp = ProcessorTime.NONE;

    Contestant(
            SystemName system,
            LoadProcess application,
            List<Long> nodes,
            @Nullable LogDatabase logDatabase,
            @Nullable BankServers servers) {
        this.system = system;
        this.application = application;
        this.nodes = nodes;
        this.logDatabase = logDatabase;
        this.servers = servers;
    }

    /**
     * Runs the clean-up of the warm-up's transactions now, although it is due only after minutes or hours. Every turn
     * is then charged the same time for each transaction. Call it before another system uses the databases.
     */
    void measureLateCleanUp() throws IOException, SQLException, InterruptedException {
        if (servers == null) {
            return;
        }
        ProcessorTime purging = system.isNemcon() ? purge(servers.obsoleteRows()) : deleteNarayanaMarkers();
        ProcessorTime before = used();
        servers.vacuum();
        vacuumLog();
        ProcessorTime since = used().minus(before);
        // The JVMs take no part in a vacuum, but may still be compiling.
        ProcessorTime vacuuming = new ProcessorTime(0, logDatabase == null ? 0 : since.log(), since.databases());
        if (application.completed() >= CLEAN_UP_TRANSACTIONS_MIN) {
            lateCleanUp = purging.plus(vacuuming).per(application.completed());
        }
    }

    /** Counts the intervals in which rows were deleted, and not those in which the agents waited for their timers. */
    private ProcessorTime purge(ObsoleteRows rows) throws IOException, SQLException, InterruptedException {
        rows.makeDue();
        ProcessorTime sum = ProcessorTime.NONE;
        ProcessorTime before = usedWithoutCompilers();
        long progressNs = System.nanoTime();
        long due = rows.due();
        while (due > 0) {
            pause(PURGE_POLL_MS, progressNs, due + " commit markers or undo entries");
            long left = rows.due();
            ProcessorTime now = usedWithoutCompilers();
            if (left < due) {
                sum = sum.plus(now.minus(before));
                progressNs = System.nanoTime();
            }
            before = now;
            due = left;
        }
        return sum;
    }

    /** Also checks that the last transactions did use the commit markable resource, which Narayana may silently skip. */
    private ProcessorTime deleteNarayanaMarkers() throws IOException, SQLException {
        if (servers == null || system != SystemName.NARAYANA_CMR) {
            return ProcessorTime.NONE;
        }
        long markers = servers.obsoleteRows().narayanaMarkers();
        ProcessorTime before = usedWithoutCompilers();
        application.cleanUp();
        ProcessorTime deleting = usedWithoutCompilers().minus(before);
        long left = servers.obsoleteRows().narayanaMarkers();
        if (markers < application.completed() || left > 0) {
            throw new IOException(system + " wrote " + markers + " markers for " + application.completed()
                    + " transactions, and its clean-up left " + left);
        }
        return deleting;
    }

    /** Checks and tidies the databases, and runs a turn. It ends when the system has deleted its decision rows. */
    TurnResult measure(TurnPlan plan) throws IOException, SQLException, InterruptedException {
        if (servers != null) {
            servers.tidyUp();
            servers.obsoleteRows().postpone();
        }
        vacuumLog();
        long ofOthers = decisionRows();
        ProcessorTime before = used();
        LoadFigures figures = application.measure(plan);
        long endedNs = System.nanoTime();
        while (decisionRows() > ofOthers) {
            pause(DECISIONS_POLL_MS, endedNs, "its decision rows");
        }
        ProcessorTime each = used().minus(before).per(application.completed());
        deleteNarayanaMarkers(); // Its cost is in the late clean-up already.
        return new TurnResult(plan, figures, each, lateCleanUp);
    }

    private long decisionRows() throws SQLException {
        return servers != null && system.isNemcon() ? servers.obsoleteRows().decisions() : 0;
    }

    private void pause(long millis, long sinceNs, String rows) throws IOException, InterruptedException {
        if (System.nanoTime() - sinceNs > CLEAN_UP_TIMEOUT.toNanos()) {
            throw new IOException(
                    system + " has not deleted " + rows + " within " + CLEAN_UP_TIMEOUT.toSeconds() + " s");
        }
        Thread.sleep(millis);
    }

    private void vacuumLog() throws SQLException {
        if (logDatabase != null) {
            logDatabase.vacuum();
        }
    }

    /** The code of a purge runs for the first time here, and compiling it is not a cost of each transaction. */
    private ProcessorTime usedWithoutCompilers() {
        return used().minus(ProcessorTime.ofCompilers(application.pid()));
    }

    private ProcessorTime used() {
        return ProcessorTime.of(
                application.pid(),
                logDatabase == null ? nodes : logDatabase.pids(),
                servers == null ? List.of() : servers.pids());
    }

    /** Lets the application end in order, and checks the databases. */
    void finish() throws IOException, SQLException, InterruptedException {
        application.finish();
        if (servers != null) {
            servers.tidyUp();
        }
    }
}
