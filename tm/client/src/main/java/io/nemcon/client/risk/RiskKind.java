package io.nemcon.client.risk;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The conditions under which Nemcon cannot keep a promise. Later releases may add and remove kinds. */
public enum RiskKind {
    // Spring's transactions

    /** {@code own-transaction-managers} */
    OWN_TRANSACTION_MANAGERS(
            "The application has transaction managers of its own, which commit their databases one after the "
                    + "other or are only for other stores, so that a failure leaves half of the work.",
            "Change the set-up as the message describes, or set `nemcon.transaction-managers` to `separate`."),
    /** {@code dynamic-datasource-transaction} */
    DYNAMIC_DATASOURCE_TRANSACTION(
            "`@DSTransactional` commits its databases one after the other, and no lock guards those commits.",
            "Replace it with `@Transactional`, or keep it with `nemcon.transaction-managers=separate`."),
    /** {@code ambiguous-primary-database} */
    AMBIGUOUS_PRIMARY_DATABASE(
            "The primary database was guessed, so that code which names no data source may use the wrong one.",
            "Set `primary=true` for one database."),
    /** {@code local-mode-fallback} */
    LOCAL_MODE_FALLBACK(
            "A database beside others takes part in local mode because two-phase mode has failed to start, so that a "
                    + "`COMMIT` in a procedure can leave half of a transaction.",
            "Remove that cause, or set the database's `mode` to `local`."),
    /** {@code unknown-property} */
    UNKNOWN_PROPERTY(
            "A property under `nemcon.` is misspelt or wrongly written as a list, or a pool's schema, isolation, "
                    + "initial SQL or TLS setting has no effect, so that a safeguard that it should turn on is off.",
            "Correct it, or delete it."),
    /** {@code custom-jpa-dialect} */
    CUSTOM_JPA_DIALECT(
            "A custom JPA dialect begins transactions in its own way, which Nemcon's manager does not run.",
            "Move that code into the dialect's `prepareTransaction`, or into a `TransactionExecutionListener` bean."),
    /** {@code unfinished-transaction} */
    UNFINISHED_TRANSACTION(
            "Code has begun a transaction and has not ended it, so that its writes are rolled back although it may "
                    + "have reported success.",
            "Commit or roll back on every path, best with `@Transactional` or a `TransactionTemplate`."),
    // Work outside the transaction

    /** {@code connection-outside-transaction} */
    CONNECTION_OUTSIDE_TRANSACTION(
            "A thread that has a transaction or a distributed lock writes through a connection or session that Nemcon "
                    + "cannot make part of a transaction, so that the write survives a rollback or the loss of the lock.",
            "Begin Nemcon's transaction first, and take connections and sessions inside it."),
    /** {@code foreign-transaction} */
    FOREIGN_TRANSACTION(
            "The thread's transaction belongs to another transaction manager, such as an application server's, so"
                    + " that each statement on Nemcon's data source commits at once.",
            "Let Nemcon take part in that manager's transactions, and take connections inside them. Or begin the"
                    + " transaction with Nemcon's manager."),
    /** {@code library-commit} */
    LIBRARY_COMMIT(
            "Code has called `commit()` on a connection of a transaction and has ignored the refusal, so that"
                    + " it does not know that its work commits later.",
            "Let that code join the transaction, or call it before or after the transaction."),
    /** {@code lock-released-early} */
    LOCK_RELEASED_EARLY(
            "A method writes under a Java lock, but its commit has moved to the end of a listener's or caller's "
                    + "transaction, so that the lock's next holder reads old data and an update is lost.",
            "Replace the lock with `@TransactionLock` or `LockingTransaction.lock`, which lasts until the commit."),
    // Statements

    /** {@code non-transactional-table} */
    NON_TRANSACTIONAL_TABLE(
            "A transaction writes to a table whose storage engine has no transactions, such as MyISAM, so that "
                    + "the write survives a rollback.",
            "Convert the table to InnoDB."),
    /** {@code implicit-commit} */
    IMPLICIT_COMMIT(
            "A statement or stored procedure can commit the database's local transaction early, so that a later "
                    + "rollback leaves the work before it.",
            "Run such statements outside transactions, or use two-phase mode, in which the database refuses "
                    + "them."),
    /** {@code uncaptured-routine} */
    UNCAPTURED_ROUTINE(
            "In undo mode a routine, trigger or view writes to tables that have no undo log, so that those writes "
                    + "survive a rollback.",
            "Write to those tables through a data source of their own, or use two-phase mode."),
    // The ledger and recovery

    /** {@code shared-embedded-ledger} */
    SHARED_EMBEDDED_LEDGER(
            "Several instances of an application are connected to one database, each with an embedded ledger, so that"
                    + " their locks and elections do not exclude each other.",
            "Connect all instances to one group with `nemcon.group`."),
    /** {@code several-groups} */
    SEVERAL_GROUPS(
            "Two groups or embedded ledgers deliver the same outbox messages, which then arrive twice, or keep the redo"
                    + " log of one database, so that each log has gaps.",
            "Leave that job to one group."),
    /** {@code in-memory-ledger} */
    IN_MEMORY_LEDGER(
            "The ledger is in memory, so that a crash during a commit leaves prepared branches whose outcome "
                    + "nobody knows.",
            "Use a group or an embedded ledger in a folder, except in tests."),
    /** {@code ephemeral-ledger} */
    EPHEMERAL_LEDGER(
            "The ledger's folder is on a file system that ends with its container or machine, so that a crash during "
                    + "a commit can leave prepared branches for an operator to finish.",
            "Put the folder on a persistent volume, or use a group."),
    /** {@code changed-group} */
    CHANGED_GROUP(
            "The nodes now belong to another group, which does not know the earlier transactions and locks.",
            "Find out with `nemcon status --check` why the group was founded anew, and then restart the "
                    + "application."),
    /** {@code resource-without-agent} */
    RESOURCE_WITHOUT_AGENT(
            "No agent in this process recovers an enlisted `XAResource`, so that after a crash its branch stays "
                    + "in doubt with its locks or messages.",
            "Register an `XaRecoverableResource` for it at start-up, unless a standalone agent recovers it."),
    // Database servers

    /** {@code unforced-commits} */
    UNFORCED_COMMITS(
            "The database does not force commits to disk, so that a crash of its server or machine can lose one "
                    + "half of a transaction.",
            "Make the server force each commit to disk."),
    /** {@code unsafe-last-resource} */
    UNSAFE_LAST_RESOURCE(
            "A database's own commit decides transactions although a failover can lose that commit, while the "
                    + "other databases keep theirs.",
            "Use synchronous replication, or let the group decide."),
    /** {@code unsafe-replication} */
    UNSAFE_REPLICATION(
            "The server's binary log does not carry prepared transactions safely, so that a replica or a recovery"
                    + " from the log can differ from the primary.",
            "Correct the settings of the server's binary log."),
    /** {@code database-proxy} */
    DATABASE_PROXY(
            "A proxy stands before the database, so that commands of one branch can reach different sessions or "
                    + "servers.",
            "Connect to the server directly."),
    /** {@code several-servers} */
    SEVERAL_SERVERS(
            "The URL lets connections go to several writable servers, so that one resource's rows and its "
                    + "recovery can end up in different places.",
            "Name one writable server, or servers of which only one accepts writes."),
    /** {@code missing-commit-markers} */
    MISSING_COMMIT_MARKERS(
            "The table for commit markers is missing, so that the outcome of a commit whose reply was lost cannot"
                    + " always be found out.",
            "Create the table, or grant the missing privileges."),
    /** {@code unnoticed-restore} */
    UNNOTICED_RESTORE(
            "The database has no commit counter or stored id, so that a restore or failover that loses commits "
                    + "can stay unnoticed.",
            "Create the table, or grant the missing privileges."),
    /** {@code outdated-tables} */
    OUTDATED_TABLES(
            "Nemcon's tables or triggers in the database are those of an earlier release, and lack a safeguard of"
                    + " this one.",
            "Upgrade those tables."),
    // Services

    /** {@code undeclared-service} */
    UNDECLARED_SERVICE(
            "A modifying request goes to a service that takes part, but through a client that does not propagate the "
                    + "transaction, so that its work survives a rollback.",
            "Create the client with Spring Boot's builder."),
    /** {@code unjoined-request} */
    UNJOINED_REQUEST(
            "A modifying request carries a transaction that this service does not join, so that its writes commit by "
                    + "themselves.",
            "Let a servlet, gRPC or Dubbo join it, with `nemcon.services.join` and `join-paths`, or set `join=never`."),
    /** {@code unconfirmed-call} */
    UNCONFIRMED_CALL(
            "A declared service has not confirmed that it joined the transaction, so that its work may have "
                    + "committed by itself.",
            "Let that service use Nemcon and join the path, and let proxies pass Nemcon's headers."),
    /** {@code unnumbered-call} */
    UNNUMBERED_CALL(
            "A request joins a transaction without a call number, so that a repeated request does its work twice,"
                    + " and a lost reply does not stop the commit.",
            "Send the call through one of Nemcon's client integrations or with `Propagation.beginCall`, and "
                    + "join with all headers of the request."),
    /** {@code ignored-failed-call} */
    IGNORED_FAILED_CALL(
            "A transaction commits although one of its calls of a service has failed, so that the service's half "
                    + "is missing.",
            "Let the failure roll the transaction back."),
    /** {@code shared-database} */
    SHARED_DATABASE(
            "Two processes of one transaction use the same database, each with its own connection, so that an"
                    + " `UPDATE` of one misses a row that the other has inserted.",
            "Give each service a database of its own, or do the work in one service."),
    /** {@code thread-lock-in-service} */
    THREAD_LOCK_IN_SERVICE(
            "A service writes in a caller's transaction under a lock that its thread holds, and the commit does "
                    + "not depend on that lock.",
            "Take the lock for the transaction, with `LockingTransaction.lock` or `@TransactionLock`."),
    // Messages

    /** {@code listener-outside-transaction} */
    LISTENER_OUTSIDE_TRANSACTION(
            "A listener receives its messages outside the transaction, so that a failure loses a message or "
                    + "repeats its work.",
            "Let the listener container use Nemcon's connection factory and transaction manager."),
    /** {@code consumer-per-transaction} */
    CONSUMER_PER_TRANSACTION(
            "A consumer is created for each transaction, so that it misses a topic's messages in between, or "
                    + "gets those of a message group out of order.",
            "Use a durable subscription, or keep the consumer open.");

    private final String id;
    private final String consequence;
    private final String remedy;

    RiskKind(String consequence, String remedy) {
        this.id = name().toLowerCase(Locale.ROOT).replace('_', '-');
        this.consequence = consequence;
        this.remedy = remedy;
    }

    /** Returns the kind with this id; empty if this release has none. */
    public static Optional<RiskKind> withId(String id) {
        return Arrays.stream(values()).filter(kind -> kind.id.equals(id)).findFirst();
    }

    /** The name in logs, metrics and {@code nemcon.accepted-risks}, such as {@code unforced-commits}. */
    public String id() {
        return id;
    }

    /** One sentence on what can go wrong. */
    public String consequence() {
        return consequence;
    }

    /** One sentence on what to do about it. */
    public String remedy() {
        return remedy;
    }

    /** Whether this kind only weakens detection or availability, so that it is listed and never refused. */
    public boolean isNote() {
        return switch (this) {
            case EPHEMERAL_LEDGER,
                    IN_MEMORY_LEDGER,
                    MISSING_COMMIT_MARKERS,
                    RESOURCE_WITHOUT_AGENT,
                    UNFINISHED_TRANSACTION,
                    UNNOTICED_RESTORE,
                    UNSAFE_LAST_RESOURCE -> true;
            default -> false;
        };
    }

    /** Whether data goes wrong only after a crash, failover or restore. A ledger in memory accepts these risks. */
    public boolean needsCrash() {
        return switch (this) {
            case MISSING_COMMIT_MARKERS,
                    RESOURCE_WITHOUT_AGENT,
                    UNFORCED_COMMITS,
                    UNNOTICED_RESTORE,
                    UNSAFE_LAST_RESOURCE,
                    UNSAFE_REPLICATION -> true;
            default -> false;
        };
    }
}
