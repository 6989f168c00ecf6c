package io.nemcon.xa.decision;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The decisions of one data source: whether its database may decide transactions, and which of its rows can be removed.
 * Rows are removed in batches by a thread of its own, which ends when there are none. Thread-safe.
 */
public final class Decisions implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);

    static final int BATCH_MAX = 1_000;

    /** Maximum number of rows that wait for their removal. Agents remove the others when they are old. */
    static final int WAITING_MAX = 100_000;

    /**
     * Time for which a row is kept after its transaction was carried out. Databases may write the commit of the other
     * branches to disk a second late, and the group may not have been told yet: after a crash agents ask for the row.
     */
    private static final Duration KEPT = Duration.ofSeconds(2);

    /** Between two rounds. Each delays a transaction or two, so that five a second show in the 99th percentile. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final long PAUSE_AFTER_FAILURE_MS = 5_000;

    /** Rounds without work after which the connection is closed. */
    private static final int IDLE_ROUNDS_MAX = 10;

    /**
     * How long a refusal is remembered. After that, a right that was granted meanwhile is noticed without a restart.
     */
    private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The same where the user lacks a right: each attempt is an error in the server's log. */
    private static final long FORBIDDEN_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** The same until the process ends, in a form that {@link System#nanoTime} can be compared with. */
    private static final long FOR_GOOD_NANOS = Long.MAX_VALUE / 2;

    /** Class of SQLSTATEs for what a user may not do. */
    private static final String FORBIDDEN = "42";

    private final ResourceName resource;
    private final DecisionTable table;
    private final String user;
    private final Door door;
    private final Duration patience;
    private final long keptNanos;
    private final long pauseMs;
    private final ScheduledThreadPoolExecutor remover;

    /** A transaction of the session that has its row in the table. */
    private volatile @Nullable Gtrid entered;

    private record Refused(String why, long untilNanos) {}

    private volatile @Nullable Refused refused;
    private boolean warned;

    private record Needless(Gtrid gtrid, long sinceNanos) {}

    /** Transactions that were carried out, the oldest first. Guards itself and {@link #removing}. */
    private final Deque<Needless> needless = new ArrayDeque<>();

    private boolean removing;

    /** Used by the remover thread, and after its end by {@link #close}. */
    private @Nullable Connection connection;

    private int idleRounds;

    /** @param user named in messages as the one who lacks a right */
    public Decisions(ResourceName resource, DecisionTable table, String user, Door door, Duration patience) {
        this(resource, table, user, door, patience, KEPT, PAUSE);
    }

    Decisions(
            ResourceName resource,
            DecisionTable table,
            String user,
            Door door,
            Duration patience,
            Duration kept,
            Duration pause) {
        this.pauseMs = pause.toMillis();
        this.keptNanos = kept.toNanos();
        this.resource = resource;
        this.table = table;
        this.user = user;
        this.door = door;
        this.patience = patience;
        this.remover = new ScheduledThreadPoolExecutor(1, work -> {
            Thread thread = new Thread(work, "nemcon-decisions-" + resource);
            thread.setDaemon(true);
            return thread;
        });
        remover.setKeepAliveTime(1, TimeUnit.SECONDS);
        remover.allowCoreThreadTimeOut(true);
        remover.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    public DecisionTable table() {
        return table;
    }

    /** Whether nothing is known that keeps the database from deciding. Sends nothing. */
    public boolean mayDecide() {
        return refusal() == null;
    }

    private @Nullable Refused refusal() {
        Refused last = refused;
        return last == null || System.nanoTime() - last.untilNanos() >= 0 ? null : last;
    }

    /**
     * What would let a database that can't prepare take part beside others, as text.
     *
     * @param id of its branch
     * @param toPrepare what would let it prepare, to follow "or"; empty if nothing does
     */
    public String wayBesideOthers(BranchId id, String toPrepare) {
        Refused known = refusal();
        String toDecide = known == null
                ? id.mayBeDecidedElsewhere() ? "" : "let databases decide: NemconConfig.decidedBy(DecidedBy.AUTO)"
                : known.why();
        return toDecide + (toDecide.isEmpty() || toPrepare.isEmpty() ? "" : "; or ") + toPrepare;
    }

    /** The connection that a transaction works on. It may work in another role than the one that logged in. */
    public interface Work {

        /** Returns its role, if that lacks a right to the table of decisions; else an empty text. */
        String roleWithoutRights() throws SQLException;
    }

    /** Like {@link #enter(Gtrid, Work)}, where all connections of a user have the same rights. */
    public String enter(Gtrid gtrid) {
        return enter(gtrid, () -> "");
    }

    /**
     * Records that this transaction's session decides here. Costs nothing from the second time on.
     *
     * @return why that is not possible, and what mends it; empty if it is recorded
     */
    public String enter(Gtrid gtrid, Work work) {
        Refused before = refusal();
        if (before != null) {
            return before.why();
        }
        return isEntered(gtrid) ? "" : enterNow(gtrid, work);
    }

    private boolean isEntered(Gtrid gtrid) {
        Gtrid known = entered;
        return known != null
                && known.session().equals(gtrid.session())
                && known.incarnation() == gtrid.incarnation()
                && known.group().equals(gtrid.group());
    }

    private synchronized String enterNow(Gtrid gtrid, Work work) {
        if (isEntered(gtrid)) {
            return "";
        }
        Refused before = refusal();
        if (before != null) {
            return before.why();
        }
        try (Connection own = door.open(patience.toMillis())) {
            if (table.enter(own, gtrid)) {
                LOG.info(
                        "resource {}: created {}, for transactions that the commit of this database decides",
                        resource,
                        table.name());
            }
        } catch (SQLException e) {
            boolean forbidden = e.getSQLState() != null && e.getSQLState().startsWith(FORBIDDEN);
            return refuse(
                    JdbcPasswords.masked(String.valueOf(e.getMessage())),
                    user,
                    forbidden ? FORBIDDEN_NANOS : REFUSED_NANOS);
        }
        String role;
        try {
            role = work.roleWithoutRights();
        } catch (SQLException broken) {
            return ""; // so its transaction fails anyway, and the next one asks again
        }
        if (!role.isEmpty()) {
            return refuse("transactions work in role " + role + ", which has no right to it", role, FORBIDDEN_NANOS);
        }
        entered = gtrid;
        refused = null;
        return "";
    }

    /**
     * Called when the table is gone although this session had its row there. Nobody can tell any more what the session
     * decided, so it decides nothing from now on.
     */
    public synchronized void lost(String words) {
        String why = "resource " + resource + " no longer decides transactions by its own commit, because "
                + table.name() + " was removed (" + words + ")";
        refused = new Refused(why, System.nanoTime() + FOR_GOOD_NANOS);
        LOG.warn(why);
    }

    /**
     * Called when a transaction failed because it had no right to write its row, which nobody saw before.
     *
     * @param othersDecide whether its transactions can be decided elsewhere. Then nothing is decided here from now on,
     *     for another try could fail a transaction again
     */
    public void refuse(String words, boolean othersDecide) {
        refuse(words, user, othersDecide ? FOR_GOOD_NANOS : REFUSED_NANOS);
    }

    private synchronized String refuse(String words, String grantee, long nanos) {
        String why = "resource " + resource + " can't decide transactions by its own commit, because " + table.name()
                + " can't be written (" + words.replace('\n', ' ') + "); an administrator has to run "
                + table.mend(grantee);
        refused = new Refused(why, System.nanoTime() + nanos);
        if (!warned) {
            warned = true;
            LOG.info("the group decides, as with DecidedBy.GROUP: {}", why);
        }
        return why;
    }

    /** Lets the row of this transaction be removed soon. */
    public void carriedOut(Gtrid gtrid) {
        synchronized (needless) {
            if (needless.size() >= WAITING_MAX) {
                return;
            }
            needless.add(new Needless(gtrid, System.nanoTime()));
            if (!removing && !remover.isShutdown()) {
                removing = true;
                remover.schedule(this::round, pauseMs, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Removes the rows that are due, however many batches they are. Remover thread only. */
    void round() {
        long nextMs = pauseMs;
        try {
            int removed = removeSome(keptNanos);
            idleRounds = removed > 0 ? 0 : idleRounds + 1;
            while (removed == BATCH_MAX && !remover.isShutdown()) {
                removed = removeSome(keptNanos);
            }
        } catch (SQLException | RuntimeException e) {
            LOG.debug("resource {}: rows of {} are removed later", resource, table.name(), e);
            closeConnection();
            nextMs = PAUSE_AFTER_FAILURE_MS;
        }
        synchronized (needless) {
            if (remover.isShutdown() || idleRounds >= IDLE_ROUNDS_MAX && needless.isEmpty()) {
                idleRounds = 0;
                removing = false;
                closeConnection();
                return;
            }
            remover.schedule(this::round, nextMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Removes a batch of rows of transactions that were carried out so long ago. Returns their number. */
    private int removeSome(long ageNanos) throws SQLException {
        long untilNanos = System.nanoTime() - ageNanos;
        List<Needless> batch = new ArrayList<>();
        synchronized (needless) {
            while (!needless.isEmpty() && needless.element().sinceNanos - untilNanos <= 0 && batch.size() < BATCH_MAX) {
                batch.add(needless.remove());
            }
        }
        if (batch.isEmpty()) {
            return 0;
        }
        boolean removed = false;
        try {
            table.remove(connection(), batch.stream().map(one -> one.gtrid).toList());
            removed = true;
        } finally {
            if (!removed) {
                synchronized (needless) {
                    needless.addAll(batch);
                }
            }
        }
        return batch.size();
    }

    private Connection connection() throws SQLException {
        Connection open = connection;
        if (open == null) {
            open = door.open(patience.toMillis());
            connection = open;
        }
        return open;
    }

    private void closeConnection() {
        Connection open = connection;
        connection = null;
        if (open == null) {
            return;
        }
        try {
            open.close();
        } catch (SQLException e) {
            LOG.debug("resource {}: the connection to {} was broken already", resource, table.name(), e);
        }
    }

    /** Removes the remaining rows, as far as the database answers at once. */
    @Override
    public void close() {
        remover.shutdown(); // not shutdownNow(): a driver may close its database when interrupted
        try {
            if (!remover.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
            while (removeSome(0) > 0) {
                LOG.debug("resource {}: removed its last rows of {}", resource, table.name());
            }
        } catch (SQLException | RuntimeException e) {
            LOG.debug("resource {}: rows of {} are left to their age", resource, table.name(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        closeConnection();
    }
}
