package io.nemcon.xa.diagnosis;

/** The ways in which a database can take part in transactions, as the doctor reports them. */
public enum CommitMode {
    TWO_PHASE_SQL("two-phase SQL", "prepares by SQL over plain connections"),
    XA_RESOURCE("XAResource", "prepares by its driver's own XA"),
    LOCAL("local", "commits last, and that decides the transaction; it can't prepare"),
    UNDO_REDO(
            "undo/redo",
            "commits its work at once, and an undo log in the database takes it back if the transaction rolls back");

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
