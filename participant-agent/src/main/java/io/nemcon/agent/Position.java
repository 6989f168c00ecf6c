package io.nemcon.agent;

/**
 * Identifies a database and tells how far its transaction numbers have come, from which the group sees whether it was
 * set back. See {@link RecoverableResource#position}.
 */
@FunctionalInterface
public interface Position<X extends Exception> {

    /**
     * Whether the database has transaction numbers. If not, {@link #take} is not called, and only its identity is
     * compared.
     */
    default boolean isNumbered() {
        return true;
    }

    /** Whether {@link #lostCommits} and {@link #lostCommit} can show a loss. Without numbers they need other evidence. */
    default boolean showsLostCommits() {
        return isNumbered();
    }

    /**
     * Returns a number for the present run of the database's server, which is higher for each later start; 0 if it does
     * not tell. Called right before {@link #take}.
     */
    default long run() throws X {
        return 0;
    }

    /** Draws a new transaction number from the database. */
    long take() throws X;

    /**
     * Identifies this database among all others of its kind, on whatever server; empty if it has nothing to be
     * identified by.
     */
    default String database() throws X {
        return "";
    }

    /** Whether the identity stays. If not yet, the group compares it with what it knows, and does not keep it. */
    default boolean isLasting() throws X {
        return true;
    }

    /**
     * Whether this database replaced the one that {@code before} identifies: it was upgraded, or created anew in its
     * place.
     */
    default boolean succeeds(String before) throws X {
        return false;
    }

    /**
     * Whether this database, whose numbers are too low, is an older copy in the place of the one that {@code before}
     * identifies. Then it was set back, and is no other database.
     */
    default boolean isRestoredFrom(String before) throws X {
        return false;
    }

    /**
     * Called if the group knows another database by this name. Returns whether work may begin all the same; then the
     * numbers of this one must not be reported to the group.
     */
    default boolean goesOnAsStranger(String why) {
        return false;
    }

    /**
     * Returns evidence, as text, that the database lacks commits of this process although its numbers do not show it;
     * empty if there is none.
     */
    default String lostCommits() throws X {
        return "";
    }

    /** The same for a commit of any process, at which the write-ahead log stood at this position. */
    default String lostCommit(long timeline, long position) throws X {
        return "";
    }

    /** Takes the positions in the write-ahead log of commits. Must not block. */
    @FunctionalInterface
    interface Commits {
        void committedAt(long timeline, long position);
    }

    /** Called when the group accepts the positions of this process's commits, as it does from then on. */
    default void reportCommitsTo(Commits group) {}

    /** Called when an incident says that the database was set back. */
    default void setBackIsKnown() {}

    /** Called when the group's ledger accepts witnesses with a timeline, as it does from then on. */
    default void timelinesTaken() {}
}
