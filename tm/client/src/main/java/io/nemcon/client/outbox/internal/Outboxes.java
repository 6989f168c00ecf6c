package io.nemcon.client.outbox.internal;

import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.jta.NemconTransactionManager;
import io.nemcon.client.outbox.Inbox;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.client.outbox.internal.MessageTable.Kind;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/** The outboxes and inboxes of one client, and in which of their databases the tables were seen. Thread-safe. */
public final class Outboxes {

    private static final long MAKE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Host host;
    private final String application;
    private final NemconTransactionManager transactions;
    private final OutboxOwners owners;
    private final Map<DataSource, Map<Kind, MessageTable>> seen = Collections.synchronizedMap(new WeakHashMap<>());

    /** Data sources that have proved that they take part in transactions. */
    private final Set<DataSource> participants =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** What wakes the deliveries of this process. */
    private final Map<Runnable, ResourceName> deliveries = new ConcurrentHashMap<>();

    private final InboxPurge purge;

    public Outboxes(Host host, String application, NemconTransactionManager transactions) {
        this.host = host;
        this.application = application;
        this.owners = new OutboxOwners(application);
        this.transactions = transactions;
        this.purge = new InboxPurge(host);
    }

    /** Returns the outboxes of the client that has made this one. */
    public static Outboxes behind(Outbox outbox) {
        return ((TableOutbox) outbox).client();
    }

    /** Returns the outbox in this data source's database. Asks the database nothing yet. */
    public Outbox of(DataSource dataSource) {
        return new TableOutbox(this, dataSource, false);
    }

    /** Like {@link #of}, but a message also waits until the transaction's other databases have committed. */
    public Outbox afterAllCommits(DataSource dataSource) {
        return new TableOutbox(this, dataSource, true);
    }

    /** Returns the inbox in this data source's database. Asks the database nothing yet. */
    public Inbox inbox(DataSource dataSource) {
        return new TableInbox(this, dataSource, application, Inbox.RETENTION);
    }

    public OutboxOwners owners() {
        return owners;
    }

    /** Has the action run after each commit of messages in this database. Returns what ends that. */
    public Runnable onCommit(ResourceName resource, Runnable action) {
        deliveries.put(action, resource);
        return () -> deliveries.remove(action);
    }

    void wake(ResourceName resource) {
        deliveries.forEach((action, served) -> {
            if (served.equals(resource)) {
                action.run();
            }
        });
    }

    NemconTransactionManager transactions() {
        return transactions;
    }

    Set<DataSource> participants() {
        return participants;
    }

    InboxPurge purge() {
        return purge;
    }

    Host host() {
        return host;
    }

    /** Returns a table, which is created if it is missing. Costs nothing from the second time on. */
    public MessageTable tableOf(Kind kind, DataSource dataSource, Connection connection) throws SQLException {
        Map<Kind, MessageTable> tables = seen.computeIfAbsent(dataSource, _ -> new ConcurrentHashMap<>());
        MessageTable known = tables.get(kind);
        if (known != null) {
            return known;
        }
        MessageTable table = new MessageTable(OutboxTable.of(connection), kind);
        if (!table.isThere(connection)) {
            make(table, dataSource);
            requireSeen(table, connection);
        }
        tables.put(kind, table);
        return table;
    }

    /** Called after an error of a statement, so that {@link #tableOf} looks at the tables again. */
    public void forget(DataSource dataSource) {
        seen.remove(dataSource);
    }

    /** Looks at the new table again: the transaction may be in undo mode, and the table has no guards yet. */
    private static void requireSeen(MessageTable table, Connection connection) throws SQLException {
        if (!table.isThere(connection)) {
            throw new SQLException(
                    table.name() + " was created just now, and is not visible in this transaction's snapshot: retry"
                            + " the transaction",
                    "40001");
        }
    }

    /** Creates the table on another thread, outside of this one's transaction: MariaDB would commit that. */
    private void make(MessageTable table, DataSource dataSource) throws SQLException {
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
                    "the table " + table.name() + " was not created within "
                            + Durations.exact(TimeUnit.NANOSECONDS.toMillis(MAKE_NANOS)),
                    "57014",
                    slow);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while creating " + table.name(), "57014", interrupted);
        }
    }
}
