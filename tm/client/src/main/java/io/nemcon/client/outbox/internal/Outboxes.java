package io.nemcon.client.outbox.internal;

import io.nemcon.client.branch.Enlister;
import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/** The outboxes of one client, and in which of their databases the table was seen. Thread-safe. */
public final class Outboxes {

    private static final long MAKE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Host host;
    private final Enlister enlister;
    private final OutboxOwners owners;
    private final Map<DataSource, OutboxTable> seen = Collections.synchronizedMap(new WeakHashMap<>());

    /** Data sources that have proved that they take part in transactions. */
    private final Set<DataSource> participants =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    public Outboxes(Host host, String application, Enlister enlister) {
        this.host = host;
        this.owners = new OutboxOwners(application);
        this.enlister = enlister;
    }

    /** Returns the outbox in this data source's database. Asks the database nothing yet. */
    public Outbox of(DataSource dataSource) {
        return new TableOutbox(this, dataSource, false, Outbox.BODY_MAX, null, null);
    }

    public OutboxOwners owners() {
        return owners;
    }

    boolean inTransaction() {
        return enlister.inTransaction();
    }

    Set<DataSource> participants() {
        return participants;
    }

    Host host() {
        return host;
    }

    /** Returns the table, which is created if it is missing. Costs nothing from the second time on. */
    OutboxTable tableOf(DataSource dataSource, Connection connection) throws SQLException {
        OutboxTable known = seen.get(dataSource);
        if (known != null) {
            return known;
        }
        OutboxTable table = OutboxTable.of(connection);
        if (table.isKnownToBeMissing(connection) || !table.isThere(connection)) {
            make(table, dataSource);
            requireSeen(table, connection);
        }
        seen.put(dataSource, table);
        return table;
    }

    /** Called when the table has been dropped, so that {@link #tableOf} creates it again. */
    void forget(DataSource dataSource) {
        seen.remove(dataSource);
    }

    /** Looks at the new table again: the transaction may be in undo mode, and the table has no guards yet. */
    private static void requireSeen(OutboxTable table, Connection connection) throws SQLException {
        if (!table.isThere(connection)) {
            throw new SQLException(
                    table.table() + " was created just now, and is not visible in this transaction's snapshot: retry"
                            + " the transaction",
                    "40001");
        }
    }

    /** Creates the table on another thread, outside of this one's transaction: MariaDB would commit that. */
    private void make(OutboxTable table, DataSource dataSource) throws SQLException {
        CompletableFuture<Boolean> made = new CompletableFuture<>();
        host.start("nemcon-outbox-table", () -> {
            try (Connection own = OwnStatements.connect(dataSource)) {
                table.make(own);
                made.complete(true);
            } catch (SQLException | RuntimeException e) {
                made.completeExceptionally(e);
            }
        });
        try {
            host.await(made, MAKE_NANOS);
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause() == null ? failed : failed.getCause();
            throw new SQLException(
                    cause.getMessage(), cause instanceof SQLException sql ? sql.getSQLState() : null, cause);
        } catch (TimeoutException slow) {
            throw new SQLException(
                    "the table " + table.table() + " was not created within "
                            + Durations.exact(TimeUnit.NANOSECONDS.toMillis(MAKE_NANOS)),
                    "57014",
                    slow);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while creating " + table.table(), "57014", interrupted);
        }
    }
}
