package io.nemcon.xa.conformance;

/**
 * An ability that some kinds of databases have and others lack. Where a trait is missing, the suite says what is
 * promised instead.
 */
public enum Trait {
    /** A prepared branch outlives the connection that prepared it. */
    PREPARED_OUTLIVES_CONNECTION,
    /** A prepared branch outlives SIGKILL of the server. */
    PREPARED_OUTLIVES_CRASH,
    /** Another connection may finish a prepared branch while the one that prepared it lives. */
    FINISHED_BESIDE_OWNER,
    /** Once a branch is not listed any more, the database still tells whether it committed. */
    WITNESS,
    /** A one-phase commit without an answer can be told from a rollback, if the data source asks for a witness. */
    ONE_PHASE_WITNESS,
    /** Whoever tells the database to end a branch as it has ended already is answered as the first one was. */
    ENDS_ARE_REMEMBERED,
    /** The application is told of a commit before its branches end: what goes wrong after that is an incident alone. */
    COMMITS_LATE,
    /** A branch that wrote nothing leaves before the vote. */
    READ_ONLY_VOTE,
    /** A statement that failed leaves nothing of the transaction to be committed. */
    FAILED_STATEMENT_ENDS_WORK,
    /** Two transactions at SERIALIZABLE that read what the other writes do not both commit. */
    SERIALIZABLE_CONFLICTS,
    /** Whoever reads a row that another transaction has changed gets its old value, and does not wait. */
    READS_DO_NOT_WAIT,
    /** The database rolls back the loser of a deadlock, so that the winner goes on. */
    DEADLOCK_ENDS_WORK,
    /** A transaction may have savepoints although it spans several databases. */
    SAVEPOINTS,
    /** Nemcon can end the server's side of a connection that it has lost, and with that whatever is on its way. */
    LOST_SESSIONS_END,
    /** The isolation level that is set on a data source holds in its transactions. */
    ISOLATION_OF_DATA_SOURCE,
    /** Of two that end a prepared branch at the same moment, the second one is refused. */
    ENDS_ONCE,
    /** There is a server apart from this process: it can be reached through a proxy, and killed. */
    SERVER
}
