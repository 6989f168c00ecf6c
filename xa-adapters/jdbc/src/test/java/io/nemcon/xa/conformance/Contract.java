package io.nemcon.xa.conformance;

/**
 * The table of which guarantee ({@link Promise}) holds for which {@link DatabaseAndMode}. A new promise or combination
 * without an entry does not compile.
 */
final class Contract {

    enum Status {
        HOLDS("holds"),
        /** Nemcon rejects the unsupported call before it has any effect, and names the cause and a remedy. */
        REFUSED("refused"),
        /** The database cannot give the guarantee, and the data source says so at start-up. */
        IMPOSSIBLE("impossible"),
        /** The failure cannot happen to this database. */
        NOT_APPLICABLE("n/a");

        private final String label;

        Status(String label) {
            this.label = label;
        }

        String label() {
            return label;
        }
    }

    /**
     * @param message a part of the error message, or of the data source's start-up message; may be empty if the
     *     guarantee holds
     * @param explanation the footnote in the manual; empty if the guarantee holds unconditionally
     */
    record Entry(Status status, String message, String explanation) {}

    private static final Entry HOLDS = new Entry(Status.HOLDS, "", "");

    private static final Entry NO_TEMPORARY_TABLES_IN_H2 = new Entry(
            Status.REFUSED,
            "run it outside",
            "H2 would commit when it creates the table. Create it outside the transaction.");

    private static final Entry PROCEDURES_MAY_COMMIT = new Entry(
            Status.HOLDS,
            "A commit inside a stored procedure",
            "A stored procedure [can still commit](../reference/risks.md#implicit-commit), unless Nemcon finds that in"
                    + " its text. If the transaction then rolls back, or its one-phase commit is not answered, [an incident reports that](../internals/databases.md#hidden-commits).");

    private static final Entry LOCK_WAITS_NOT_VISIBLE = new Entry(
            Status.IMPOSSIBLE,
            "ends only by a timeout",
            "Nemcon cannot see who waits for whom, so the deadlock"
                    + " [ends by a timeout](../guides/deadlocks.md#what-only-a-timeout-ends).");

    private static final Entry NO_ROLLBACK_IN_H2 = new Entry(
            Status.IMPOSSIBLE,
            "fails to roll back its prepared branches",
            "An H2 server cannot roll back the prepared branch of a closed connection completely"
                    + " while the database stays open. Use undo mode.");

    private static final String SILENT_SESSION_KEEPS_LOCKS =
            "The server keeps the locks of a silent session until it notices that the connection is broken.";

    private static final Entry NEEDS_NETWORK_TIMEOUT =
            new Entry(Status.HOLDS, "NETWORK_TIMEOUT", "The driver's property `NETWORK_TIMEOUT` has to be set.");

    private static final Entry LAST_SECONDS_UNCOVERED = new Entry(
            Status.HOLDS,
            "",
            "A loss of only the last two seconds of work [goes unnoticed](../reference/risks.md#limits), because"
                    + " H2's branches leave no commit marker.");

    private static final Entry NO_NETWORK =
            new Entry(Status.NOT_APPLICABLE, "", "An embedded database has no network connection.");

    private static final Entry NEVER_READ_ONLY =
            new Entry(Status.NOT_APPLICABLE, "", "The database cannot turn read-only while it is open.");

    private Contract() {}

    static Entry entry(Promise promise, DatabaseAndMode combination) {
        return switch (combination) {
            case POSTGRES_TWO_PHASE, POSTGRES_LOCAL, POSTGRES_UNDO, MYSQL_UNDO, MARIADB_TWO_PHASE, MARIADB_UNDO ->
                HOLDS;
            case MYSQL_TWO_PHASE ->
                promise == Promise.TEMPORARY_TABLES ? unsupportedInXa("MySQL", "temporary tables") : HOLDS;
            case MYSQL_LOCAL, MARIADB_LOCAL -> localModeEntry(promise, HOLDS);
            case H2_TWO_PHASE ->
                promise == Promise.RECOVERY_AFTER_KILL || promise == Promise.RECOVERY_DURING_CLEAN_UP
                        ? NO_ROLLBACK_IN_H2
                        : promise == Promise.LOST_COMMITS ? LAST_SECONDS_UNCOVERED : h2Entry(promise);
            case H2_LOCAL ->
                promise == Promise.SILENT_CONNECTION
                        ? new Entry(
                                Status.HOLDS,
                                NEEDS_NETWORK_TIMEOUT.message(),
                                NEEDS_NETWORK_TIMEOUT.explanation() + " " + SILENT_SESSION_KEEPS_LOCKS)
                        : localModeEntry(promise, h2Entry(promise));
            case H2_UNDO -> h2Entry(promise);
            case DERBY_TWO_PHASE ->
                promise == Promise.SAVEPOINTS ? unsupportedInXa("Derby", "savepoints") : derbyEntry(promise);
            case DERBY_LOCAL -> localModeEntry(promise, derbyEntry(promise));
            case FIREBIRD_TWO_PHASE -> firebirdEntry(promise);
        };
    }

    /** Returns whether Nemcon terminates the server session of a connection that has stopped responding. */
    static boolean killsUnresponsiveSessions(DatabaseAndMode combination) {
        return !entry(Promise.SILENT_CONNECTION, combination).explanation().contains(SILENT_SESSION_KEEPS_LOCKS);
    }

    private static Entry localModeEntry(Promise promise, Entry otherwise) {
        return promise == Promise.NO_IMPLICIT_COMMIT ? PROCEDURES_MAY_COMMIT : otherwise;
    }

    private static Entry h2Entry(Promise promise) {
        return switch (promise) {
            case TEMPORARY_TABLES -> NO_TEMPORARY_TABLES_IN_H2;
            case SILENT_CONNECTION -> NEEDS_NETWORK_TIMEOUT;
            case READ_ONLY_SERVER -> NEVER_READ_ONLY;
            default -> genericXaEntry(promise);
        };
    }

    private static Entry derbyEntry(Promise promise) {
        return switch (promise) {
            case SILENT_CONNECTION -> NO_NETWORK;
            case READ_ONLY_SERVER -> NEVER_READ_ONLY;
            default -> genericXaEntry(promise);
        };
    }

    private static Entry firebirdEntry(Promise promise) {
        return switch (promise) {
            case SILENT_CONNECTION ->
                new Entry(
                        Status.HOLDS,
                        "soTimeout",
                        "The driver's property `soTimeout` has to be set. " + SILENT_SESSION_KEEPS_LOCKS);
            case SAVEPOINTS -> unsupportedInXa("Firebird", "savepoints");
            case READ_ONLY_SERVER -> NEVER_READ_ONLY;
            default -> genericXaEntry(promise);
        };
    }

    /** Returns what JDBC and XA alone can guarantee. */
    private static Entry genericXaEntry(Promise promise) {
        return switch (promise) {
            case ATOMICITY, SAVEPOINTS, TEMPORARY_TABLES, NO_IMPLICIT_COMMIT, ROLLBACK_ON_CLOSE -> HOLDS;
            case TRANSACTION_LOCKS, OTHER_LOCKS, RECOVERY_AFTER_KILL, RECOVERY_DURING_CLEAN_UP, FOREIGN_BRANCH -> HOLDS;
            case LOST_CONNECTION, SILENT_CONNECTION, READ_ONLY_SERVER -> HOLDS;
            case DEADLOCK -> LOCK_WAITS_NOT_VISIBLE;
            case LOST_COMMITS, RESTORED_DUMP -> HOLDS;
        };
    }

    private static Entry unsupportedInXa(String product, String feature) {
        return new Entry(
                Status.IMPOSSIBLE,
                feature + " in XA transactions; use local mode",
                product + " refuses " + feature + " in XA transactions. Use local mode.");
    }
}
