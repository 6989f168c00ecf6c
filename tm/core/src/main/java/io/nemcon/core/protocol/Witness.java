package io.nemcon.core.protocol;

/**
 * Evidence inside a database that a branch committed, in a form that only that database's adapter understands; empty if
 * there is none. On PostgreSQL it is the transaction id, read before PREPARE was acknowledged. From version 2 of the
 * ledger on, the server's timeline follows after a slash, because another timeline gives the ids of lost transactions
 * out again. From version 15 on, a position in the server's log may follow after an at sign: a standby that had reached it
 * knows the id.
 */
public record Witness(String evidence) {

    public static final Witness NONE = new Witness("");

    /** Witness of a branch in undo mode: its row in the undo log proves its commit, and is found by the branch's id. */
    public static final Witness UNDO = new Witness("undo");

    /** Prefix of {@link #UNDO} followed by the number of the branch's local transaction. */
    private static final String UNDO_NUMBERED = "undo ";

    /** Prefix of the witness of a message broker's branch. */
    private static final String BROKER = "broker ";

    /** Characters in a commit marker. */
    public static final int LENGTH_MAX = 128;

    public Witness {
        if (evidence.length() > LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "a commit marker has " + evidence.length() + " characters, but the limit is " + LENGTH_MAX);
        }
    }

    /**
     * Returns {@link #UNDO} with the number of the branch's local transaction, which shows whether the database was set
     * back; 0 if it has none.
     */
    public static Witness undo(long number) {
        return number <= 0 ? UNDO : new Witness(UNDO_NUMBERED + number);
    }

    public boolean isUndo() {
        return evidence.equals(UNDO.evidence) || evidence.startsWith(UNDO_NUMBERED);
    }

    /**
     * Returns the witness of a branch in a message broker, which keeps no evidence of single commits.
     *
     * @param run one word that identifies the broker's run from before the prepare until its next restart
     * @param destinations for operators; cut to the limit
     */
    public static Witness broker(String run, String destinations) {
        String text = BROKER + run + " " + destinations.replace(';', ',');
        return new Witness(text.substring(0, Math.min(text.length(), LENGTH_MAX)));
    }

    public boolean isOfBroker() {
        return evidence.startsWith(BROKER) && evidence.indexOf(' ', BROKER.length()) >= 0;
    }

    /** For a witness that {@link #isOfBroker}. */
    public String brokerRun() {
        return evidence.substring(BROKER.length(), evidence.indexOf(' ', BROKER.length()));
    }

    /** For a witness that {@link #isOfBroker}. */
    public String destinations() {
        return evidence.substring(evidence.indexOf(' ', BROKER.length()) + 1);
    }

    /** Most digits of a transaction number; a longer text is not one. */
    private static final int DIGITS_MAX = 18;

    /** Returns the witness without its timeline, which the first release does not understand. */
    public Witness withoutTimeline() {
        int slash = evidence.indexOf('/');
        Witness bare = slash < 0 ? this : new Witness(evidence.substring(0, slash));
        return bare.number() > 0 ? bare : this;
    }

    /** Returns the witness without its log position, which agents of earlier releases do not understand. */
    public Witness withoutPosition() {
        int at = evidence.indexOf('@');
        return at < 0 || withoutTimeline().equals(this) ? this : new Witness(evidence.substring(0, at));
    }

    /** Returns the transaction's number; 0 if the witness has none, or has a timeline. */
    public long number() {
        int first = evidence.startsWith(UNDO_NUMBERED) ? UNDO_NUMBERED.length() : 0;
        if (evidence.length() - first > DIGITS_MAX) {
            return 0;
        }
        long number = 0;
        for (int at = first; at < evidence.length(); at++) {
            int digit = evidence.charAt(at) - '0';
            if (digit < 0 || digit > 9) {
                return 0;
            }
            number = 10 * number + digit;
        }
        return number;
    }

    public boolean isPresent() {
        return !evidence.isEmpty();
    }
}
