package io.nemcon.client.outbox.internal;

import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.node.host.Host;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the expired ids of the inboxes that are in use, in the background. Thread-safe. */
final class InboxPurge {

    private static final Logger LOG = LoggerFactory.getLogger(InboxPurge.class);

    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int BATCH_MAX = 1_000;

    private final Host host;
    private final Map<DataSource, Long> lastActiveNanos = new WeakHashMap<>();

    InboxPurge(Host host) {
        this.host = host;
    }

    synchronized void startIfDue(DataSource dataSource, MessageTable table) {
        Long last = lastActiveNanos.get(dataSource);
        if (last == null || host.nanoTime() - last > INTERVAL_NANOS) {
            noteActive(dataSource);
            host.start("nemcon-inbox-purge", () -> purge(dataSource, table));
        }
    }

    private synchronized void noteActive(DataSource dataSource) {
        lastActiveNanos.put(dataSource, host.nanoTime());
    }

    private void purge(DataSource dataSource, MessageTable table) {
        try {
            while (deleteBatch(dataSource, table) == BATCH_MAX) {
                noteActive(dataSource);
            }
        } catch (SQLException e) {
            LOG.warn(
                    "the expired ids in {} were not deleted, which is tried again later: {}",
                    table.name(),
                    e.toString());
        }
    }

    /** Deletes by key, because MariaDB locks every row that a statement scans. Both clocks must agree that an id is old. */
    private int deleteBatch(DataSource dataSource, MessageTable table) throws SQLException {
        int found = 0;
        try (Connection connection = OwnStatements.connect(dataSource);
                PreparedStatement select = connection.prepareStatement("SELECT receiver, id, expires_at FROM "
                        + table.name() + " WHERE expires_at < ? LIMIT " + BATCH_MAX);
                PreparedStatement delete = connection.prepareStatement(
                        "DELETE FROM " + table.name() + " WHERE receiver = ? AND id = ? AND expires_at = ?")) {
            select.setLong(1, Math.min(host.currentTimeMillis(), table.dialect().currentTimeMillis(connection)));
            try (ResultSet rows = select.executeQuery()) {
                for (; rows.next(); found++) {
                    for (int column = 1; column <= 3; column++) {
                        delete.setObject(column, rows.getObject(column));
                    }
                    delete.addBatch();
                }
            }
            if (found > 0) {
                OwnTransaction.run(connection, delete::executeBatch);
            }
        }
        return found;
    }
}
