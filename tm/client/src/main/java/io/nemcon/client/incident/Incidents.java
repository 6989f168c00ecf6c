package io.nemcon.client.incident;

import java.util.List;

/**
 * The incidents of a client's ledger. A client with an embedded ledger, which the command line cannot open meanwhile,
 * can also resolve them, under the same rules as the command line. Thread-safe.
 *
 * <p>Each method blocks up to the request timeout, and throws a {@link io.nemcon.node.GroupException} if the ledger
 * does not answer. A change can then safely be repeated with the same request. A change throws a
 * {@link ChangeRefusedException} if the ledger refuses it, and always if the client uses a group.
 */
public interface Incidents {

    /** Has no incidents. It is the default of implementations that were written before this interface existed. */
    Incidents NONE = List::of;

    /** An operator's decision on a transaction. */
    enum Resolution {
        COMMIT,
        ROLLBACK
    }

    /** What was restored. It decides what becomes of the branches that are held in a restored database. */
    enum Restored {
        /** No other database has lost transactions, or is going to be restored. The held branches are committed. */
        ONLY_THIS_DATABASE,
        /** Other databases were restored too. The branches stay held until each transaction is resolved. */
        SEVERAL_DATABASES
    }

    /**
     * Returns the open incidents, the oldest first, and at most 1,000. With a group they are those of the whole group.
     *
     * @throws io.nemcon.node.GroupException also if the client's credential has the role {@code application}, which may
     *     not read them
     */
    List<Incident> open();

    /**
     * Closes an incident whose cause you have corrected, like {@code nemcon incident close}. Its branch counts as
     * finished, and a restored database is used again as it is.
     */
    default void close(long incident, OperatorRequest request) {
        throw unsupported();
    }

    /**
     * Commits or rolls back a transaction that needs an operator, like {@code nemcon tx resolve}. The decision is final.
     *
     * @param transaction the id of the transaction or of one of its branches, or the name of a branch in PostgreSQL
     * @throws IllegalArgumentException if that is no such id
     */
    default void resolve(String transaction, Resolution decision, OperatorRequest request) {
        throw unsupported();
    }

    /**
     * Says what was restored, like {@code nemcon incident restored}. The {@code RESOURCE_SET_BACK} incident stays open
     * until you {@linkplain #close close} it.
     */
    default void declareRestored(long incident, Restored restored, OperatorRequest request) {
        throw unsupported();
    }

    /**
     * Removes a resource that is permanently gone, like {@code nemcon resource remove}. Refused if the application has
     * used it since it started, and has not closed it.
     *
     * @param settled whether you have corrected the data by hand, so that its unfinished branches count as finished and
     *     its incidents as closed
     */
    default void removeResource(String resource, boolean settled, OperatorRequest request) {
        throw unsupported();
    }

    private static ChangeRefusedException unsupported() {
        return new ChangeRefusedException("this client cannot resolve incidents");
    }
}
