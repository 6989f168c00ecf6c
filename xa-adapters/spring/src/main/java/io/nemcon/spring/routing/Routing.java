package io.nemcon.spring.routing;

/** What happens if the key of a routing data source changes inside a transaction. */
public enum Routing {
    /** Statements follow the key, unless its target is a replica or the same database, or JPA uses the router. */
    AUTO,

    /** Each statement goes to the target that its key names. */
    STATEMENT,

    /** All statements go to the target on which the transaction began, as with Spring's local transactions. */
    TRANSACTION
}
