package io.nemcon.agent;

/**
 * Supplies a database's identity and its current transaction number, which are used to detect that it was restored to
 * an earlier state. See {@link RecoverableResource#position}.
 */
@FunctionalInterface
public interface Position<X extends Exception> {

    /**
     * Whether the database has transaction numbers. If not, {@link #take} is not called, and a restore can be detected
     * only if {@link #showsLostCommits} is true.
     */
    default boolean isNumbered() {
        return true;
    }

    /**
     * Returns whether {@link #lostCommits} and {@link #lostCommit} can detect a loss. A database without transaction
     * numbers needs other evidence for that.
     */
    default boolean showsLostCommits() {
        return isNumbered();
    }

    /**
     * Returns a number that increases with each start of the database server; 0 if it is unknown. Called right before
     * {@link #take}.
     */
    default long run() throws X {
        return 0;
    }

    /** Allocates a new transaction number in the database. */
    long take() throws X;

    /**
     * Returns an identity that distinguishes this database from all others of its kind, on any server; empty if it has
     * none.
     */
    default String database() throws X {
        return "";
    }

    /**
     * Returns whether the identity is permanent. The coordinator compares a provisional identity with the recorded one,
     * but does not store it.
     */
    default boolean isLasting() throws X {
        return true;
    }

    /**
     * Returns whether this database replaced the one with the given identity, by an upgrade or by being recreated at
     * the same location.
     */
    default boolean succeeds(String previousIdentity) throws X {
        return false;
    }

    /**
     * Returns whether this database, whose transaction numbers are too low, is an older copy at the location of the one
     * with the given identity. It then counts as restored, and not as a different database.
     */
    default boolean isRestoredFrom(String previousIdentity) throws X {
        return false;
    }

    /**
     * Called if the coordinator has recorded a different database under this resource name. Returns whether work may
     * begin anyway, in which case this database's transaction numbers must not be reported to the coordinator.
     */
    default boolean goesOnAsStranger(String reason) {
        return false;
    }

    /**
     * Describes evidence that the database lacks commits of this process although its transaction numbers do not show
     * that; empty if there is none.
     */
    default String lostCommits() throws X {
        return "";
    }

    /**
     * Describes evidence that the database lacks the commit that any process made at this position of the write-ahead
     * log; empty if there is none.
     */
    default String lostCommit(long timeline, long position) throws X {
        return "";
    }

    /** Asks a database server which one it is, over one connection. */
    @FunctionalInterface
    interface ServerQuestion<X extends Exception> {

        /**
         * Returns a text that identifies the server from one start to the next. It is empty if the server accepts no writes,
         * does not tell, or may share its database with other primaries.
         */
        String ask() throws X;
    }

    /** Receives the write-ahead log position of each commit. Must not block. */
    @FunctionalInterface
    interface Commits {
        void committedAt(long timeline, long position);

        /** The same on a server that an asynchronous standby may replace, where the report has to be sent sooner. */
        default void committedAheadOfStandbyAt(long timeline, long position) {
            committedAt(timeline, position);
        }
    }

    /**
     * Sets the listener that reports the log positions of this process's commits. Called once the coordinator supports
     * such reports, which it does from then on.
     */
    default void reportCommitsTo(Commits listener) {}

    /** Called when an open incident says that the database was restored to an earlier state. */
    default void setBackIsKnown() {}

    /**
     * Called once the coordinator's ledger accepts commit markers that include a timeline, which it does from then on.
     */
    default void timelinesTaken() {}

    /** Whether this database's commit markers would have log positions if the coordinator took them. */
    default boolean wantsPositions() {
        return false;
    }

    /** Called if it {@link #wantsPositions}, and the coordinator takes them. */
    default void positionsTaken() {}
}
