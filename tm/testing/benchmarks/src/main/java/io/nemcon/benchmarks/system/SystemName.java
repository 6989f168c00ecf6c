package io.nemcon.benchmarks.system;

import io.nemcon.client.DecidedBy;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The systems by the names they have in options and results. Those of Nemcon have its defaults: databases decide. */
public enum SystemName {
    NEMCON_EMBEDDED("nemcon-embedded"),
    NEMCON_3NODES("nemcon-3nodes"),

    /** Each transfer depends on a lock of its account. */
    NEMCON_3NODES_LOCKED("nemcon-3nodes-locked"),
    NARAYANA("narayana"),
    NARAYANA_ARTEMIS("narayana-artemis"),

    /** The same, where each transfer is made under one of as many ZooKeeper locks as there are accounts. */
    NARAYANA_ZOOKEEPER("narayana-zookeeper"),
    /** Narayana with its log in a PostgreSQL server that has a synchronous standby. */
    NARAYANA_HA("narayana-ha"),
    /** Narayana with Artemis' journal, and with the first database as a commit markable resource. */
    NARAYANA_CMR("narayana-cmr"),
    ATOMIKOS("atomikos"),
    BY_HAND("by-hand"),
    BY_HAND_DECIDING("by-hand-deciding"),

    /** Nemcon's statements over its pool, without Nemcon. */
    BY_HAND_POOLED("by-hand-pooled"),
    NEMCON_UNDO("nemcon-undo"),
    LOCAL_COMMITS("local-commits"),
    NEMCON_EMBEDDED_GROUP("nemcon-embedded-group"),
    NEMCON_3NODES_GROUP("nemcon-3nodes-group"),
    NEMCON_UNDO_GROUP("nemcon-undo-group"),
    NEMCON_3NODES_UNDO("nemcon-3nodes-undo");

    private final String text;

    SystemName(String text) {
        this.text = text;
    }

    /** Those with a transaction manager. */
    public static List<SystemName> managers() {
        return List.of(NEMCON_EMBEDDED, NEMCON_3NODES, NARAYANA, NARAYANA_ARTEMIS, ATOMIKOS);
    }

    /** Those that commit in two phases, by what the databases have for it. */
    public static List<SystemName> twoPhase() {
        return List.of(
                NEMCON_EMBEDDED,
                NEMCON_3NODES,
                NEMCON_EMBEDDED_GROUP,
                NEMCON_3NODES_GROUP,
                NARAYANA,
                NARAYANA_ARTEMIS,
                NARAYANA_HA,
                NARAYANA_CMR,
                ATOMIKOS,
                BY_HAND,
                BY_HAND_DECIDING,
                BY_HAND_POOLED);
    }

    /** Those that commit under locks, and the same without locks. */
    public static List<SystemName> guardedAndNot() {
        return List.of(NEMCON_3NODES_LOCKED, NARAYANA_ZOOKEEPER, NEMCON_3NODES, NARAYANA_ARTEMIS);
    }

    /** Whether its databases have undo logs. */
    public boolean needsUndoLogs() {
        return this == NEMCON_UNDO || this == NEMCON_UNDO_GROUP || this == NEMCON_3NODES_UNDO;
    }

    /** Whether coordinator nodes must run in processes of their own. */
    public boolean needsGroup() {
        return this == NEMCON_3NODES
                || this == NEMCON_3NODES_LOCKED
                || this == NEMCON_3NODES_GROUP
                || this == NEMCON_3NODES_UNDO;
    }

    /** Whether its log is in a database server of its own. */
    public boolean needsLogDatabase() {
        return this == NARAYANA_HA;
    }

    public boolean isNemcon() {
        return text.startsWith("nemcon");
    }

    /** Whether ZooKeeper servers must run in processes of their own. */
    public boolean needsZooKeeper() {
        return this == NARAYANA_ZOOKEEPER;
    }

    /** Returns the same system with all transactions decided by the group; other products are returned as they are. */
    public SystemName decidedByGroup() {
        return switch (this) {
            case NEMCON_EMBEDDED -> NEMCON_EMBEDDED_GROUP;
            case NEMCON_3NODES -> NEMCON_3NODES_GROUP;
            case NEMCON_UNDO -> NEMCON_UNDO_GROUP;
            default -> this;
        };
    }

    /**
     * Opens it in this process.
     *
     * @param folder for its log, if it has one here
     * @param endpoints of the group, or the JDBC URL of the database with its log, if it needs one
     * @param threads how many loops there will be
     */
    public SystemUnderTest open(Path folder, @Nullable String endpoints, int threads) throws Exception {
        return switch (this) {
            case NEMCON_EMBEDDED -> NemconSystem.embedded(folder, threads, DecidedBy.AUTO);
            case NEMCON_EMBEDDED_GROUP -> NemconSystem.embedded(folder, threads, DecidedBy.GROUP);
            case NEMCON_3NODES -> NemconSystem.group(String.valueOf(endpoints), threads, DecidedBy.AUTO);
            case NEMCON_3NODES_LOCKED -> NemconSystem.underLocks(String.valueOf(endpoints), threads);
            case NEMCON_3NODES_GROUP -> NemconSystem.group(String.valueOf(endpoints), threads, DecidedBy.GROUP);
            case NARAYANA -> NarayanaSystem.withDefaultStore(folder, threads);
            case NARAYANA_ARTEMIS -> NarayanaSystem.withArtemisJournal(folder, threads);
            case NARAYANA_ZOOKEEPER ->
                UnderZooKeeperLocks.of(NarayanaSystem.withArtemisJournal(folder, threads), String.valueOf(endpoints));
            case NARAYANA_HA -> NarayanaSystem.withJdbcStore(folder, String.valueOf(endpoints), threads);
            case NARAYANA_CMR -> NarayanaSystem.withCommitMarkableResource(folder, threads);
            case ATOMIKOS -> AtomikosSystem.open(folder, threads);
            case BY_HAND -> new ByHandSystem(false);
            case BY_HAND_DECIDING -> new ByHandSystem(true);
            case BY_HAND_POOLED -> new PooledByHandSystem(threads);
            case NEMCON_UNDO -> NemconSystem.inUndoMode(folder, threads, DecidedBy.AUTO);
            case NEMCON_UNDO_GROUP -> NemconSystem.inUndoMode(folder, threads, DecidedBy.GROUP);
            case NEMCON_3NODES_UNDO -> NemconSystem.groupInUndoMode(String.valueOf(endpoints), threads);
            case LOCAL_COMMITS -> new LocalSystem(threads);
        };
    }

    @Override
    public String toString() {
        return text;
    }
}
