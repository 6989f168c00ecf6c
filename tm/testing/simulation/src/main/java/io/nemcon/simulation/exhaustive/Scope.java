package io.nemcon.simulation.exhaustive;

import java.util.List;

/**
 * The size of the small world. It does not limit the loss, delay, repetition and reordering of requests: whatever is
 * sent may never arrive, or once, or repeatedly, at any later time. The client may die once, the leader may be lost
 * once, and the client's session may end at any moment.
 *
 * @param transactions 1 or 2, of one client, each with a branch in both databases
 * @param resourceOfAgent the databases of up to two agents whose rounds are taken step by step; a database without one
 *     has an agent whose rounds are one step
 * @param troublesMax limit for the troubles in a run: a database refuses or does not answer, a branch has only read, a
 *     transaction's time is over, or the ledger refuses by a limit
 * @param roundsMeet whether both agents may be amid a round at the same time
 * @param agentCrashes whether one agent dies and starts again
 * @param undo whether both databases are in undo mode, and the transaction relies on a lock that another session waits
 *     for
 * @param forgets whether the time for which outcomes are kept may be over
 */
public record Scope(
        String name,
        int transactions,
        List<Integer> resourceOfAgent,
        int troublesMax,
        boolean roundsMeet,
        boolean agentCrashes,
        boolean undo,
        boolean forgets) {

    /** The smallest scope: takes a few seconds, with two troubles. */
    public static final Scope ONE = new Scope("one transaction", 1, List.of(), 2, false, false, false, true);

    /** The same in undo mode, under a lock. */
    public static final Scope UNDO = new Scope("undo mode under a lock", 1, List.of(), 2, false, false, true, true);

    /** Two transactions, and every kind of trouble between client, leader and databases. */
    public static final Scope TRANSACTIONS = new Scope("two transactions", 2, List.of(), 1, false, false, false, true);

    /** An agent for each database; one of them may crash, at any of its steps. */
    public static final Scope AGENTS =
            new Scope("two agents step by step", 1, List.of(0, 1), 0, false, true, false, false);

    /** Scopes that are searched by default, and before a release. */
    public static final List<Scope> SHORT = List.of(ONE, UNDO, AGENTS, TRANSACTIONS);

    /** Further scopes, for when there is time. */
    public static final List<Scope> LONG = List.of(
            new Scope("two agents of one database at once", 1, List.of(0, 0), 0, true, false, false, false),
            new Scope("two transactions, an agent step by step", 2, List.of(0), 0, false, true, false, false),
            new Scope("two transactions, two troubles", 2, List.of(), 2, false, false, false, true));

    public Scope {
        resourceOfAgent = List.copyOf(resourceOfAgent);
    }

    boolean hasAgent(int database) {
        return resourceOfAgent.contains(database);
    }
}
