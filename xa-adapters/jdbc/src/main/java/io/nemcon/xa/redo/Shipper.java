package io.nemcon.xa.redo;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.Shipping;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.redo.ImageReader.Change;
import io.nemcon.xa.redo.ImageReader.Committed;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.ChangedRow;
import io.nemcon.xa.redo.file.RedoFolder;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Trials;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Branches are copied in the order of their votes, as one query sees them. A branch that builds on another one's work
 * voted after that was committed, so a query that sees it committed sees the other one too. So the files have the
 * changes in an order in which they can be put back.
 *
 * Changes are forced to disk, then their branches are marked, then reported finished. After a crash between two of
 * these steps the same branches are copied again, and readers of the files take each branch once.
 */
/**
 * Copies the changes of committed branches from their database into files. As long as that works, clients leave it to
 * the agent to report branches finished. When it fails for some seconds, for example because the disk is full, they
 * report again themselves, and changes wait in the database. Used by one thread at a time.
 */
final class Shipper implements Shipping {

    private static final Logger LOG = LoggerFactory.getLogger(Shipper.class);

    /** Most branches copied at a time. */
    static final int BRANCHES_MAX = 1_000;

    /** Most changes copied at a time. A branch with more is written in parts. */
    static final int CHANGES_MAX = 20_000;

    /** How long clients leave reports to this agent after its last announcement. */
    private static final long ANNOUNCED_MS = 10_000;

    private static final long ANNOUNCE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long REMOVE_OLD_EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final AdapterSettings settings;
    private final RedoDialect dialect;
    private final RedoSettings redo;
    private final RedoFolder folder;
    private @Nullable Connection connection;
    private @Nullable ImageReader images;

    /** When the announcement ends, by the database's clock; 0 if there is none. */
    private long announcedUntil;

    private long announcedNanos;
    private long removedNanos = System.nanoTime() - REMOVE_OLD_EVERY_NANOS;

    Shipper(AdapterSettings settings, RedoDialect dialect, RedoSettings redo) {
        this.settings = settings;
        this.dialect = dialect;
        this.redo = redo;
        this.folder = new RedoFolder(redo.folder(), settings.name().value(), redo.keep(), redo.sizeMax());
    }

    @Override
    public Copied copy() throws ResourceUnreachableException {
        try {
            ImageReader from = connected();
            folder.open();
            List<Committed> branches = from.committed(BRANCHES_MAX);
            List<BranchId> copied = branches.isEmpty() ? List.of() : copy(from, branches);
            boolean more = branches.size() == BRANCHES_MAX || copied.size() < branches.size();
            if (!more) {
                announce(from);
            }
            removeOldNowAndThen();
            return new Copied(isAnnounced() ? copied : List.of(), more);
        } catch (SQLException e) {
            disconnect();
            throw new ResourceUnreachableException(
                    "could not read the committed changes of resource " + settings.name() + " for its redo log: "
                            + e.getMessage(),
                    e);
        } catch (IOException e) {
            throw new ResourceUnreachableException(
                    "changes of resource " + settings.name() + " can't be copied to " + redo.folder()
                            + ", so they wait in the database; if the database loses them now, they can't be replayed",
                    e);
        }
    }

    private ImageReader connected() throws SQLException {
        ImageReader known = images;
        if (known == null) {
            Connection open = Connecting.connect(
                    settings.url(),
                    settings.driverProperties(),
                    settings.verifyTimeout().toMillis());
            connection = open;
            open.setNetworkTimeout(
                    Runnable::run, (int) Math.min(settings.answerTimeout().toMillis(), Integer.MAX_VALUE));
            known = new ImageReader(open, dialect);
            if (redo.keepInDatabase() != null) {
                known.keepFor(redo.keepInDatabase().toMillis());
            }
            images = known;
            announcedUntil = 0;
        }
        return known;
    }

    /**
     * To be called only while nothing is left to copy. So the announcement expires after a failure, or when copying
     * can't keep up: locks would have to wait for it.
     */
    private void announce(ImageReader from) throws SQLException {
        long nowNanos = System.nanoTime();
        if (announcedUntil == 0 || nowNanos - announcedNanos >= ANNOUNCE_EVERY_NANOS) {
            announcedNanos = nowNanos;
            announcedUntil = from.announce(ANNOUNCED_MS);
        }
    }

    /** Whether a client may have left its report to this agent. */
    private boolean isAnnounced() {
        return announcedUntil != 0
                && System.nanoTime() - announcedNanos < TimeUnit.MILLISECONDS.toNanos(2 * ANNOUNCED_MS);
    }

    /** Copies the first branches, as many as their changes allow at a time, and returns them. */
    private List<BranchId> copy(ImageReader from, List<Committed> branches) throws SQLException, IOException {
        List<Committed> taken = branches;
        List<Change> changes = from.changes(taken, Long.MIN_VALUE, CHANGES_MAX + 1);
        while (changes.size() > CHANGES_MAX && taken.size() > 1) {
            taken = taken.subList(0, taken.size() / 2);
            changes = from.changes(taken, Long.MIN_VALUE, CHANGES_MAX + 1);
        }
        if (changes.size() > CHANGES_MAX) {
            copyInParts(from, taken.get(0), changes);
        } else {
            append(from, together(taken, changes));
        }
        from.markShipped(taken);
        return taken.stream().map(Committed::id).toList();
    }

    private static List<ChangedBranch> together(List<Committed> branches, List<Change> changes) {
        Map<String, List<ChangedRow>> rows = new HashMap<>();
        changes.forEach(change ->
                rows.computeIfAbsent(change.number(), none -> new ArrayList<>()).add(change.row()));
        return branches.stream()
                .filter(one -> !Trials.isTrial(one.id()))
                .map(one -> part(one, rows.getOrDefault(one.number(), List.of()), 0, true))
                .toList();
    }

    private void copyInParts(ImageReader from, Committed branch, List<Change> first) throws SQLException, IOException {
        List<Change> changes = first;
        for (int part = 0; ; part++) {
            List<Change> next = changes.isEmpty()
                    ? List.of()
                    : from.changes(
                            List.of(branch), changes.get(changes.size() - 1).sequence(), CHANGES_MAX);
            List<ChangedRow> rows = changes.stream().map(Change::row).toList();
            append(from, List.of(part(branch, rows, part, next.isEmpty())));
            if (next.isEmpty()) {
                return;
            }
            changes = next;
        }
    }

    private static ChangedBranch part(Committed of, List<ChangedRow> rows, int part, boolean last) {
        return new ChangedBranch(of.id(), of.place(), of.application(), of.votedMs(), rows, part, last);
    }

    private void append(ImageReader from, List<ChangedBranch> branches) throws SQLException, IOException {
        if (branches.isEmpty()) {
            return; // there were only branches of an examination, which are not copied
        }
        folder.append(branches, from);
    }

    private void removeOldNowAndThen() throws IOException {
        long nowNanos = System.nanoTime();
        if (nowNanos - removedNanos >= REMOVE_OLD_EVERY_NANOS) {
            removedNanos = nowNanos;
            folder.removeOld();
        }
    }

    private void disconnect() {
        Connection open = connection;
        connection = null;
        images = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                LOG.debug("resource {}: could not close the connection for its redo log", settings.name(), e);
            }
        }
    }

    @Override
    public void close() {
        ImageReader from = images;
        try {
            folder.close();
            if (from != null && announcedUntil != 0) {
                from.withdraw(announcedUntil);
            }
        } catch (IOException | SQLException e) {
            LOG.warn(
                    "resource {}: its redo log was not closed cleanly, and will be repaired at the next start",
                    settings.name(),
                    e);
        }
        announcedUntil = 0;
        disconnect();
    }
}
