package io.nemcon.simulation.planted;

import io.nemcon.simulation.world.Plan;
import java.util.concurrent.TimeUnit;

/**
 * Builds the {@link Plan} of a directed scenario. By default two applications run two-phase commits over two databases
 * and three nodes, and use no other feature.
 */
final class Workload {

    private static final int ENTRIES_IN_FLIGHT = 1;
    private static final long REQUEST_TIMEOUT_MS = 1_500;
    private static final long RETENTION_MS = 2_000;
    private static final long HASH_INTERVAL_MS = 3_000;

    private final long seconds;
    private int nodes = 3;
    private int apps = 2;
    private int databases = 2;
    private int threads = 2;
    private int accounts = 40;
    private long thinkMs = 500;
    private long reopenMs;
    private int joinedPercent;
    private int lockedPercent;
    private int xaDatabases;
    private int undoDatabases;
    private boolean operator;
    private boolean services;
    private boolean reads;
    private boolean lastResource;
    private boolean standbys;
    private boolean tree;

    private Workload(long seconds) {
        this.seconds = seconds;
    }

    /** Returns a workload in which applications begin transactions for this much simulated time. */
    static Workload seconds(long seconds) {
        return new Workload(seconds);
    }

    /** With a single node, a fault of the leader makes the ledger unavailable. */
    Workload singleNode() {
        nodes = 1;
        return this;
    }

    Workload embedded() {
        nodes = 0;
        return apps(1);
    }

    Workload apps(int count) {
        apps = count;
        return this;
    }

    Workload databases(int count) {
        databases = count;
        return this;
    }

    Workload threads(int perApplication) {
        threads = perApplication;
        return this;
    }

    Workload accounts(int perDatabase) {
        accounts = perDatabase;
        return this;
    }

    Workload thinkMs(long longest) {
        thinkMs = longest;
        return this;
    }

    Workload reopenDataSourcesMs(long longest) {
        reopenMs = longest;
        return this;
    }

    Workload joined() {
        joinedPercent = 100;
        return this;
    }

    Workload locked(int percent) {
        lockedPercent = percent;
        return this;
    }

    Workload xaDatabases(int count) {
        xaDatabases = count;
        return this;
    }

    Workload undoDatabases(int count) {
        undoDatabases = count;
        return this;
    }

    Workload operator() {
        operator = true;
        return this;
    }

    Workload services() {
        services = true;
        return this;
    }

    Workload reads() {
        reads = true;
        return this;
    }

    /** The last database cannot prepare, so it is the last resource of the transactions that write to it. */
    Workload lastResource() {
        lastResource = true;
        return this;
    }

    Workload standbys() {
        standbys = true;
        return this;
    }

    /** Applications use the ZooKeeper tree, and run only the transactions that its locks guard. */
    Workload tree() {
        tree = true;
        return threads(0);
    }

    boolean hasTree() {
        return tree;
    }

    Plan plan() {
        return new Plan(
                nodes,
                apps,
                databases,
                xaDatabases,
                threads,
                accounts,
                TimeUnit.MILLISECONDS.toNanos(thinkMs),
                TimeUnit.SECONDS.toNanos(seconds),
                ENTRIES_IN_FLIGHT,
                REQUEST_TIMEOUT_MS,
                RETENTION_MS,
                HASH_INTERVAL_MS,
                nodes == 0,
                TimeUnit.MILLISECONDS.toNanos(reopenMs),
                joinedPercent,
                lockedPercent,
                operator,
                services,
                reads,
                undoDatabases,
                lastResource,
                lastResource,
                standbys ? Plan.Standbys.ALL : Plan.Standbys.NONE);
    }
}
