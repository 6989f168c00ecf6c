package io.nemcon.programs;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a program may do differently with the starter. Each follows from running work in one transaction that would
 * have had several, or none, except for {@link #ROUTING} and {@link #SAVEPOINTS}, which are features. The manual's table is written from this one.
 */
enum Difference {
    LATER_FAILURE(
            Effect.ROLLS_BACK,
            "A shared transaction fails after one of its methods has returned",
            "That method's work stays",
            "Its work rolls back too. Use `REQUIRES_NEW` for work that has to stay"),
    CAUGHT_FAILURE(
            Effect.ROLLS_BACK,
            "An outermost method fails or asks for a rollback in a shared transaction, and its caller goes on",
            "Only that method rolls back",
            "Everything rolls back, and a listener gets its message again. Use `REQUIRES_NEW`, or `NESTED` if the method"
                    + " does not use JPA"),
    CAUGHT_SQL_ERROR(
            Effect.OTHER,
            "The code catches the error of a statement, and goes on",
            "PostgreSQL rolls back the method's transaction, and its commit may return normally",
            "PostgreSQL rolls back all its work in the transaction, and the commit throws"),
    LATE_CALLBACKS(
            Effect.NONE,
            "A method in a shared transaction has callbacks or event listeners for the time after its commit or rollback",
            "They run when the method ends",
            "They run when the transaction ends, and their exceptions are only logged"),
    UNCOMMITTED_WORK(
            Effect.OTHER,
            "Work with `REQUIRES_NEW` or `NOT_SUPPORTED` uses a row that an earlier method of a shared transaction has written",
            "It sees the new row",
            "It sees the old row, and waits until the timeout if it writes that row"),
    ISOLATION(
            Effect.OTHER,
            "Two methods of a shared transaction use one database, and not both at `READ COMMITTED`",
            "Each has its own level and snapshot",
            "The later method keeps the level and snapshot of the earlier one, and is refused if it asks for a higher level."
                    + " In two-phase mode, plain queries at `READ COMMITTED` in a listener, job or service do not count, unless a savepoint was set"),
    NEVER(
            Effect.REFUSED,
            "An outermost method has the propagation `NEVER` in a shared transaction",
            "It runs",
            "It is refused. Use `NOT_SUPPORTED`"),
    NOT_SUPPORTED(
            Effect.OTHER,
            "A `SUPPORTS` method calls a `NOT_SUPPORTED` method in a shared transaction",
            "Both have the same entity manager and callbacks",
            "Each has its own, because the transaction is suspended"),
    OUTSIDE_OF_METHODS(
            Effect.OTHER,
            "Code outside of its manager's methods uses the database, calls a `MANDATORY` method or registers a callback",
            "There is no transaction for it",
            "It takes part in the shared transaction. With joined managers it has the outer method's `isolation` and"
                    + " `readOnly`"),
    SUSPENDED_MANAGER(
            Effect.OTHER,
            "A method of a joined manager suspends the transaction, and uses the database of the outer manager",
            "That work belongs to the outer transaction",
            "It is refused, unless the outer transaction is read-only"),
    SUSPENDED_VIEW(
            Effect.OTHER,
            "With open-in-view, a `NOT_SUPPORTED` method of a joined manager uses JPA inside a method of another manager",
            "The entity manager begins a transaction that ends with the outer method",
            "The whole shared transaction is suspended, so `persist` and `flush` throw"),
    SUSPENDED_SESSION(
            Effect.OTHER,
            "A `NOT_SUPPORTED` method of a joined manager uses MyBatis inside a method of another manager",
            "Its session, with its cache and executor type, lasts until the outer method ends",
            "It has a session of its own"),
    TIMEOUT(
            Effect.REFUSED,
            "A method exceeds its timeout, or that of the shared transaction",
            "Its next statement throws. A listener, job or service has no timeout of its own",
            "The transaction rolls back at once to release its locks, so JDBC and JPA throw other exceptions. A method"
                    + " cannot extend the timeout of a shared transaction"),
    ROUTING(
            Effect.OTHER,
            "The routing key changes while Spring holds a connection",
            "Statements stay on the first database",
            "They [follow the key](#routing-data-sources)"),
    SAVEPOINTS(
            Effect.OTHER,
            "An inner method is `NESTED` in an application with JPA",
            "It is refused",
            "It gets a savepoint, unless the transaction has used JPA"),
    OWN_ENTITY_MANAGER(
            Effect.OTHER,
            "The code opens an entity manager of its own in a transaction",
            "It has a separate connection",
            "It sees the transaction's work, and adds its changes to it at `close()`"),
    OWN_COMMIT(
            Effect.REFUSED,
            "Such an entity manager, or a connection from `getConnection()`, commits by itself in a transaction",
            "It commits",
            "It is [refused](../reference/risks.md#library-commit). Use `REQUIRES_NEW` or `NOT_SUPPORTED`");

    /** What is checked once a program has reached a difference. All before it has to be equal. */
    enum Effect {
        /** The comparison goes on. */
        NONE,
        /** Nothing of the shared transaction is committed. */
        ROLLS_BACK,
        /** The step throws with the starter. */
        REFUSED,
        /** Only what holds for every program. */
        OTHER
    }

    final Effect effect;
    private final String row;

    Difference(Effect effect, String situation, String alone, String withStarter) {
        this.effect = effect;
        this.row = "| " + situation + " | " + alone + " | " + withStarter + " |\n";
    }

    static String table() {
        return "| situation | with Spring alone | with the starter |\n| --- | --- | --- |\n"
                + Stream.of(values()).map(difference -> difference.row).collect(Collectors.joining());
    }
}
