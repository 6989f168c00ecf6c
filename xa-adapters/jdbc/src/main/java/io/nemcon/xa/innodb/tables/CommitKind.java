package io.nemcon.xa.innodb.tables;

/**
 * How a branch is committed, as the column {@code one_phase} of its witness records it. Release 00b69b7 reads that
 * column as a boolean.
 */
public enum CommitKind {
    /** It is prepared, and waits for a decision. */
    TWO_PHASES(0),

    /** It is the only branch that writes, and is sent {@code XA COMMIT ONE PHASE}. */
    ONE_PHASE(1),

    /** It is the only branch that writes, and is sent {@code XA PREPARE} and {@code XA COMMIT} in one message. */
    PREPARE_AND_COMMIT(2);

    private final int stored;

    CommitKind(int stored) {
        this.stored = stored;
    }

    int stored() {
        return stored;
    }

    /** The kind with this value in the column. Any other value than 0 stands for a branch that awaits no decision. */
    public static CommitKind of(int stored) {
        if (stored == TWO_PHASES.stored) {
            return TWO_PHASES;
        }
        return stored == ONE_PHASE.stored ? ONE_PHASE : PREPARE_AND_COMMIT;
    }
}
