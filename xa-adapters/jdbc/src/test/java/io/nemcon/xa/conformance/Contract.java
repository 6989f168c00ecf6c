package io.nemcon.xa.conformance;

/** The status of every promise in every combination. A new promise or combination without an entry does not compile. */
final class Contract {

    enum Status {
        HOLDS,
        /** Nemcon refuses the work before it is done, with the cause and a remedy. */
        REFUSED,
        /** The database cannot do it, and the data source says so at start-up. */
        IMPOSSIBLE
    }

    /**
     * @param message a part of the refusal, or of the data source's limits
     * @param explanation for the manual
     */
    record Entry(Status status, String message, String explanation) {}

    private static final Entry HOLDS = new Entry(Status.HOLDS, "", "");

    private Contract() {}

    static Entry entry(Promise promise, Combination combination) {
        return switch (promise) {
            case ATOMICITY, NO_IMPLICIT_COMMIT, LOST_CONNECTION -> HOLDS;
            case SAVEPOINTS -> combination == Combination.DERBY_TWO_PHASE ? notInXa("Derby", "savepoints") : HOLDS;
            case TEMPORARY_TABLES -> temporaryTables(combination);
        };
    }

    private static Entry temporaryTables(Combination combination) {
        return switch (combination) {
            case POSTGRES_TWO_PHASE, POSTGRES_LOCAL, POSTGRES_UNDO, MYSQL_LOCAL, MYSQL_UNDO -> HOLDS;
            case MARIADB_TWO_PHASE, MARIADB_LOCAL, MARIADB_UNDO, DERBY_TWO_PHASE, DERBY_LOCAL -> HOLDS;
            case MYSQL_TWO_PHASE -> notInXa("MySQL", "temporary tables");
            case H2_TWO_PHASE, H2_LOCAL, H2_UNDO ->
                new Entry(
                        Status.REFUSED,
                        "run it outside",
                        "H2 would commit when it creates the table. Create it outside the transaction.");
        };
    }

    private static Entry notInXa(String product, String feature) {
        return new Entry(
                Status.IMPOSSIBLE,
                feature + " in XA transactions; use local mode",
                product + " refuses them in XA transactions. Use local mode.");
    }
}
