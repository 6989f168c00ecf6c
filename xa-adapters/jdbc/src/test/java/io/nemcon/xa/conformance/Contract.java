package io.nemcon.xa.conformance;

/** The status of every promise in every combination. A new promise or combination without an entry does not compile. */
final class Contract {

    enum Status {
        HOLDS("holds"),
        /** Nemcon refuses the call that asks for it before that has any effect, with the cause and a remedy. */
        REFUSED("refused"),
        /** The database cannot do it, and the data source says so at start-up. */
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
     * @param message a part of the refusal, or of what the data source says at start-up; may be empty if it holds
     * @param explanation for the manual; empty if it holds without a condition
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
            "A stored procedure can still commit. If the transaction then rolls back,"
                    + " [an incident reports that](databases.md#local-mode).");

    private static final Entry NO_LOCK_WAITS = new Entry(
            Status.IMPOSSIBLE,
            "ends only by a timeout",
            "Nemcon cannot see who waits for whom, so the deadlock"
                    + " [ends by a timeout](deadlocks.md#what-only-a-timeout-ends).");

    private static final Entry NO_ROLLBACK_IN_H2 = new Entry(
            Status.IMPOSSIBLE,
            "fails to roll back its prepared branches",
            "An H2 server cannot roll back the prepared branch of a closed connection completely"
                    + " while the database stays open. Use undo mode.");

    private static final String SESSION_STAYS =
            "The server keeps the locks of a silent session until it notices that the connection is broken.";

    private static final Entry NEEDS_NETWORK_TIMEOUT =
            new Entry(Status.HOLDS, "NETWORK_TIMEOUT", "The driver's property `NETWORK_TIMEOUT` has to be set.");

    private static final Entry NEEDS_GTIDS = new Entry(
            Status.HOLDS, "", "The server has to [assign GTIDs](databases.md#failover-of-mariadb-and-mysql).");

    private static final Entry NO_EVIDENCE = new Entry(
            Status.IMPOSSIBLE,
            "failover is not detected",
            "Nothing in the database shows the loss. Stop the applications before you restore it.");

    private static final Entry NO_NETWORK =
            new Entry(Status.NOT_APPLICABLE, "", "An embedded database has no network connection.");

    private static final Entry NEVER_READ_ONLY =
            new Entry(Status.NOT_APPLICABLE, "", "The database cannot turn read-only while it is open.");

    private Contract() {}

    static Entry entry(Promise promise, Combination combination) {
        return switch (combination) {
            case POSTGRES_TWO_PHASE, POSTGRES_LOCAL, POSTGRES_UNDO, MARIADB_TWO_PHASE, MARIADB_UNDO -> HOLDS;
            case MYSQL_TWO_PHASE -> promise == Promise.TEMPORARY_TABLES ? notInXa("MySQL", "temporary tables") : HOLDS;
            case MYSQL_LOCAL, MARIADB_LOCAL -> inLocalMode(promise, withGtids(promise));
            case MYSQL_UNDO -> withGtids(promise);
            case H2_TWO_PHASE ->
                promise == Promise.KILLED || promise == Promise.CLEAN_UP ? NO_ROLLBACK_IN_H2 : ofH2(promise);
            case H2_LOCAL ->
                promise == Promise.SILENT_CONNECTION
                        ? new Entry(
                                Status.HOLDS,
                                NEEDS_NETWORK_TIMEOUT.message(),
                                NEEDS_NETWORK_TIMEOUT.explanation() + " " + SESSION_STAYS)
                        : inLocalMode(promise, ofH2(promise));
            case H2_UNDO -> promise == Promise.LOST_COMMITS ? HOLDS : ofH2(promise);
            case DERBY_TWO_PHASE -> promise == Promise.SAVEPOINTS ? notInXa("Derby", "savepoints") : ofDerby(promise);
            case DERBY_LOCAL -> inLocalMode(promise, ofDerby(promise));
            case FIREBIRD_TWO_PHASE -> ofFirebird(promise);
        };
    }

    /** Whether Nemcon ends the server's side of a connection that has gone silent. */
    static boolean endsSilentSessions(Combination combination) {
        return !entry(Promise.SILENT_CONNECTION, combination).explanation().contains(SESSION_STAYS);
    }

    private static Entry inLocalMode(Promise promise, Entry otherwise) {
        return promise == Promise.NO_IMPLICIT_COMMIT ? PROCEDURES_MAY_COMMIT : otherwise;
    }

    private static Entry withGtids(Promise promise) {
        return promise == Promise.LOST_COMMITS ? NEEDS_GTIDS : HOLDS;
    }

    private static Entry ofH2(Promise promise) {
        return switch (promise) {
            case TEMPORARY_TABLES -> NO_TEMPORARY_TABLES_IN_H2;
            case SILENT_CONNECTION -> NEEDS_NETWORK_TIMEOUT;
            case READ_ONLY_SERVER -> NEVER_READ_ONLY;
            default -> withoutAdapter(promise);
        };
    }

    private static Entry ofDerby(Promise promise) {
        return switch (promise) {
            case SILENT_CONNECTION -> NO_NETWORK;
            case READ_ONLY_SERVER -> NEVER_READ_ONLY;
            default -> withoutAdapter(promise);
        };
    }

    private static Entry ofFirebird(Promise promise) {
        return switch (promise) {
            case SILENT_CONNECTION ->
                new Entry(
                        Status.HOLDS, "soTimeout", "The driver's property `soTimeout` has to be set. " + SESSION_STAYS);
            case SAVEPOINTS -> notInXa("Firebird", "savepoints");
            case READ_ONLY_SERVER -> NEVER_READ_ONLY;
            default -> withoutAdapter(promise);
        };
    }

    /** Returns what JDBC and XA alone can guarantee. */
    private static Entry withoutAdapter(Promise promise) {
        return switch (promise) {
            case ATOMICITY, SAVEPOINTS, TEMPORARY_TABLES, NO_IMPLICIT_COMMIT, CLOSING -> HOLDS;
            case TRANSACTION_LOCKS, OTHER_LOCKS, KILLED, CLEAN_UP, FOREIGN_BRANCH -> HOLDS;
            case LOST_CONNECTION, SILENT_CONNECTION, READ_ONLY_SERVER -> HOLDS;
            case DEADLOCK -> NO_LOCK_WAITS;
            case LOST_COMMITS -> NO_EVIDENCE;
        };
    }

    private static Entry notInXa(String product, String feature) {
        return new Entry(
                Status.IMPOSSIBLE,
                feature + " in XA transactions; use local mode",
                product + " refuses " + feature + " in XA transactions. Use local mode.");
    }
}
