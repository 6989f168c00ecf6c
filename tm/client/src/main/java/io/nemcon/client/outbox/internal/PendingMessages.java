package io.nemcon.client.outbox.internal;

import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.core.id.ResourceName;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages of one transaction. They are inserted together before its commit, and wake the delivery after it. From a
 * savepoint on, each is inserted at once, so that a rollback to the savepoint takes the right ones back. Thread-safe.
 *
 * <p>The outbox's database may commit before the transaction's others do. Messages that have to follow all of them are
 * therefore scheduled a little later, and released after the commit. If the process dies in between, agents finish the
 * other databases meanwhile.
 */
final class PendingMessages implements Synchronization {

    private static final Logger LOG = LoggerFactory.getLogger(PendingMessages.class);

    /** Limits the memory of a transaction that sends very much. */
    private static final int WAITING_BYTES_MAX = 16_000_000;

    private static final int ROW_BYTES = 1_000;
    private static final long HOLD_MS = 10_000;

    /** The messages for one database. */
    private static final class Batch {

        private final ResourceName resource;
        private final MessageRows rows;
        private final List<Long> held = new ArrayList<>();

        Batch(ResourceName resource, MessageRows rows) {
            this.resource = resource;
            this.rows = rows;
        }
    }

    private record Key(ResourceName resource, boolean mayHold) {}

    private final Outboxes client;
    private final TransactionControl control;
    private final Map<Key, Batch> batches = new LinkedHashMap<>();
    private @Nullable Batch latest;
    private long waitingBytes;
    private boolean defers;

    private PendingMessages(Outboxes client, TransactionControl control) {
        this.client = client;
        this.control = control;
    }

    /** Returns those of the calling thread's transaction; null if it can only roll back, and so needs no batch. */
    static @Nullable PendingMessages ofThread(Outboxes client) {
        TransactionSynchronizationRegistry registry = client.transactions().synchronizationRegistry();
        PendingMessages pending = (PendingMessages) registry.getResource(PendingMessages.class);
        if (pending == null && registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
            TransactionControl control = TransactionControl.of(
                    Objects.requireNonNull(client.transactions().getTransaction()));
            pending = new PendingMessages(client, control);
            registry.registerInterposedSynchronization(pending);
            registry.putResource(PendingMessages.class, pending);
            pending.defers = control.beforeFirstSavepoint(pending::beforeSavepoint);
        }
        return pending;
    }

    /** Takes over the statement, or closes it if this database has one already. */
    synchronized void add(ResourceName resource, MessageRows opened, MessageRows.Row row) throws SQLException {
        Key key = new Key(resource, opened.mayHold());
        Batch batch = batches.get(key);
        if (batch == null) {
            batch = new Batch(resource, opened);
            batches.put(key, batch);
        } else {
            opened.close();
        }
        if (!batch.equals(latest)) { // The rows' numbers have to follow the order of sending.
            insert(true);
            latest = batch;
        }
        batch.rows.add(row);
        control.holdChangesInMemory();
        waitingBytes += ROW_BYTES + row.headers().length() + (row.body() == null ? 0 : row.body().length);
        if (!defers || waitingBytes > WAITING_BYTES_MAX) {
            insert(true);
        }
    }

    /** @param mayHaveOthers whether the transaction has further participants, or may still get some */
    synchronized void insert(boolean mayHaveOthers) throws SQLException {
        Batch batch = latest;
        if (batch != null) {
            boolean holds = mayHaveOthers && batch.rows.mayHold();
            batch.held.addAll(batch.rows.insert(holds ? client.host().currentTimeMillis() + HOLD_MS : null));
            waitingBytes = 0;
        }
    }

    private synchronized void beforeSavepoint() {
        insertForGood(true);
    }

    @Override
    public synchronized void beforeCompletion() {
        insertForGood(!control.hasOneParticipant());
    }

    private void insertForGood(boolean mayHaveOthers) {
        defers = false;
        try {
            insert(mayHaveOthers);
        } catch (SQLException e) {
            control.setRollbackOnly("its messages could not be written to the outbox: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void afterCompletion(int status) {
        for (Batch batch : batches.values()) {
            try {
                batch.rows.close();
            } catch (SQLException closedWithBranch) {
                LOG.debug("a statement of the outbox could not be closed", closedWithBranch);
            }
            if (status == Status.STATUS_COMMITTED && batch.held.isEmpty()) {
                client.wake(batch.resource);
            } else if (status == Status.STATUS_COMMITTED) {
                client.host().start("nemcon-outbox-release", () -> release(batch));
            }
        }
    }

    /** Runs on a thread of its own, because this one may still have its connection and its transaction. */
    private void release(Batch batch) {
        String sql = "UPDATE " + batch.rows.table().name() + " SET retry_at = NULL WHERE seq = ? AND failures = 0";
        try (Connection connection = OwnStatements.connect(batch.rows.dataSource());
                PreparedStatement update = connection.prepareStatement(sql)) {
            OwnTransaction.run(connection, () -> {
                for (long number : batch.held) {
                    update.setLong(1, number);
                    update.addBatch();
                }
                update.executeBatch();
            });
            client.wake(batch.resource);
        } catch (SQLException e) {
            LOG.warn(
                    "outbox {}: some messages are delivered up to {} ms late: {}",
                    batch.resource,
                    HOLD_MS,
                    e.toString());
        }
    }
}
