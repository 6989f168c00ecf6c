package io.nemcon.core.ledger;

/** The kinds of replicated state, as the memory budget distinguishes them. */
public enum StateKind {
    LOCKS("locks"),
    INSTANCES("service instances"),
    /** Sessions that are alive, and ended ones within the retention time. */
    SESSIONS("sessions"),
    OUTCOMES("outcomes"),
    /** Transactions that are joined, announced, in doubt, or decided and unfinished. */
    TRANSACTIONS("unfinished transactions"),
    /** Open incidents. */
    INCIDENTS("incidents"),
    /** Resources with their agents, closed incidents, operators' decisions and the audit log. */
    RECORDS("resources and audit records"),
    /** The tree of ZooKeeper's clients, which is not part of the ledger. */
    TREE("ZooKeeper nodes");

    private final String description;

    StateKind(String description) {
        this.description = description;
    }

    /** Returns its name for messages, in the plural. */
    public String description() {
        return description;
    }
}
