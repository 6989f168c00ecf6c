package io.nemcon.client;

import io.nemcon.client.branch.Enlister;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.incident.Incidents;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.client.lock.Locks;
import io.nemcon.client.outbox.Inbox;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.client.registry.Registry;
import io.nemcon.client.risk.Risks;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.sql.DataSource;

/**
 * An application's client: transactions, locks and services, over one session with a group or over an embedded ledger.
 * An application opens one when it starts, and closes it after its data sources. Thread-safe.
 *
 * <pre>{@code
 * Nemcon nemcon = Nemcon.open(NemconConfig.group("tm1:7650,tm2:7650,tm3:7650").name("orders-app"));
 * DataSource orders = NemconDataSource.builder(nemcon, "orders").url("jdbc:postgresql://db1/orders").build();
 * DataSource stock = NemconDataSource.builder(nemcon, "stock").url("jdbc:postgresql://db2/stock").build();
 *
 * UserTransaction tx = nemcon.userTransaction();
 * tx.begin();
 * ... // work on connections of both data sources
 * tx.commit(); // in both databases or in none
 * }</pre>
 */
public interface Nemcon extends AutoCloseable {

    /**
     * Connects to the group, or opens the embedded ledger, and opens a session. Blocks up to the request timeout.
     *
     * @throws GroupException if no node is reachable, the group refuses this client, or the ledger's log can't be
     *     opened. The message says why, for each endpoint or for the folder
     * @throws IllegalArgumentException if an endpoint is not {@code host:port}, or the secret is too short
     */
    static Nemcon open(NemconConfig config) {
        return NemconClient.open(config);
    }

    /** Returns the JTA transaction manager, for frameworks that ask for one. */
    TransactionManager transactionManager();

    /**
     * Returns the JTA {@code UserTransaction}. It begins and ends the calling thread's transaction, and takes locks for
     * it. All threads use the same one.
     */
    LockingTransaction userTransaction();

    /** Returns the distributed locks, semaphores and elections. */
    Locks locks();

    /** Returns the JTA synchronization registry, for persistence providers. */
    TransactionSynchronizationRegistry synchronizationRegistry();

    /**
     * Makes this client the one resource of a container's transactions, as in an application server. Their commit is then
     * Nemcon's atomic commit over all its data sources, and fails if they have any other resource. Call it once, before
     * the first transaction.
     */
    default void takePartIn(TransactionManager manager, TransactionSynchronizationRegistry registry) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot take part in other transactions");
    }

    /** Returns the methods that pass this process's transactions to others, and join theirs. */
    Propagation propagation();

    /** Returns the service registry: registers services of this process, and finds those of others. */
    Registry registry();

    /**
     * Returns the outbox in this data source's database: it sends messages, to Kafka for example, if the transaction
     * commits. The data source has to take part in transactions, as a {@code NemconDataSource} does.
     */
    Outbox outbox(DataSource dataSource);

    /** Returns the inbox in this data source's database: it tells a receiver whether it has processed a message before. */
    default Inbox inbox(DataSource dataSource) {
        throw new UnsupportedOperationException(getClass().getName() + " has no inbox");
    }

    /** Returns the risks that have been found in this application: set-ups and code in which data can go wrong. */
    default Risks risks() {
        return Risks.NONE;
    }

    /** Returns the ledger's incidents. Those of an embedded ledger are also resolved there, while the application runs. */
    default Incidents incidents() {
        return Incidents.NONE;
    }

    /** Enlists branches in the calling thread's transaction. For resource adapters, not for applications. */
    Enlister enlister();

    /**
     * Sends requests under this client's session, and delivers the group's notifications. For recovery agents, not for
     * applications.
     */
    AgentPort agentPort();

    /** Describes the group's endpoints or the embedded ledger, for messages. */
    String describe();

    /**
     * Waits for open transactions up to the close timeout, rolls back those that remain, then ends the session and
     * releases all threads. The group aborts what is still undecided, and frees the locks. Idempotent.
     */
    @Override
    void close();
}
