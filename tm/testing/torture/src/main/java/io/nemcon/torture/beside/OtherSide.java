package io.nemcon.torture.beside;

import io.nemcon.harness.database.BankDatabase;
import java.util.List;
import java.util.Map;

/** What a transaction changes beside its row in the first database, seen from outside. Used by one thread. */
interface OtherSide extends AutoCloseable {

    /** Returns its place for {@link BesideConfig#other}. */
    String address();

    /** Returns its process; it may be killed and started again. */
    BesideProcess process();

    /** Returns how much is under way: prepared branches, and messages that are not delivered yet. */
    int underWay() throws Exception;

    /**
     * Returns the numbers of the orders that are there, in their order, by the places where each has to be once.
     *
     * @param first the database with the orders
     */
    Map<String, List<Integer>> numbers(BankDatabase first, BankDatabase second) throws Exception;

    /** Whether the numbers have to be in the order in which they were sent. */
    default boolean isInOrder() {
        return false;
    }

    @Override
    void close();
}
