package io.nemcon.xa.diagnosis;

/** The ways in which a database can take part in transactions, as the doctor reports them. */
public enum CommitMode {
    TWO_PHASE_SQL("two-phase SQL", "prepares with SQL statements over ordinary JDBC connections"),
    XA_RESOURCE("XAResource", "prepares through its driver's XAResource"),
    LOCAL("local", "can't prepare, so it is the last resource: its local commit decides the transaction"),
    UNDO_REDO(
            "undo/redo",
            "commits its work at once, and an undo log in the database reverts it if the transaction rolls back");

    private final String label;
    private final String meaning;

    CommitMode(String label, String meaning) {
        this.label = label;
        this.meaning = meaning;
    }

    /** The mode's name in reports. */
    public String label() {
        return label;
    }

    /** Explains the mode in a clause, for reports. */
    public String meaning() {
        return meaning;
    }
}
