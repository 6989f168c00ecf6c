package io.nemcon.xa.redo;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.Shipping;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.redo.RowImageReader.Change;
import io.nemcon.xa.redo.RowImageReader.CommittedBranch;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.ChangedRow;
import io.nemcon.xa.redo.file.RedoFolder;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.SideConnections;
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

/**
 * Copies the changes of committed branches from their database into the redo files. While that works, it holds a lease,
 * and applications leave it to the recovery agent to report branches as finished. If it fails for some seconds, for
 * example because the disk is full, applications report branches themselves again, and the changes wait in the
 * database. Used by one thread at a time.
 *
 * <p>Branches are copied in prepare order, as a single query sees them. A branch that depends on another branch's work
 * was prepared after that branch committed, so a query that sees it committed also sees the other one. The files
 * therefore have the changes in an order in which they can be replayed.
 *
 * <p>Changes are forced to disk, then their branches are marked as shipped, and then reported as finished. After a
 * crash between these steps the same branches may be copied again, and readers of the files use each branch only once.
 */
final class RedoShipper implements Shipping {

    private static final Logger LOG = LoggerFactory.getLogger(RedoShipper.class);

    static final int BATCH_BRANCHES_MAX = 1_000;

    /** The maximum number of row changes copied at a time. A branch with more is written in parts. */
    static final int BATCH_CHANGES_MAX = 20_000;

    /** How long after a lease renewal applications leave it to this agent to report branches as finished. */
    private static final long LEASE_DURATION_MS = 10_000;

    private static final long LEASE_RENEWAL_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long FILE_PURGE_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final AdapterSettings settings;
    private final RedoDialect dialect;
    private final RedoSettings redoSettings;
    private final RedoFolder folder;
    private @Nullable Connection connection;
    private @Nullable RowImageReader imageReader;

    /** When the shipping lease expires, by the database's clock; 0 if there is no lease. */
    private long leaseExpiryMs;

    private long leaseRenewedNanos;
    private long lastFilePurgeNanos = System.nanoTime() - FILE_PURGE_INTERVAL_NANOS;

    RedoShipper(AdapterSettings settings, RedoDialect dialect, RedoSettings redoSettings) {
        this.settings = settings;
        this.dialect = dialect;
        this.redoSettings = redoSettings;
        this.folder = new RedoFolder(
                redoSettings.folder(),
                settings.name().value(),
                redoSettings.fileRetention(),
                redoSettings.sizeBytesMax());
    }

    @Override
    public Copied copy() throws ResourceUnreachableException {
        try {
            RowImageReader reader = ensureConnected();
            folder.open();
            List<CommittedBranch> branches = reader.readUnshippedBranches(BATCH_BRANCHES_MAX);
            List<BranchId> copied = branches.isEmpty() ? List.of() : copyBatch(reader, branches);
            boolean more = branches.size() == BATCH_BRANCHES_MAX || copied.size() < branches.size();
            if (!more) {
                maybeRenewLease(reader);
            }
            maybePurgeOldFiles();
            return new Copied(wasLeaseRenewedRecently() ? copied : List.of(), more);
        } catch (SQLException e) {
            disconnect();
            throw new ResourceUnreachableException(
                    "could not read the committed changes of resource " + settings.name() + " for its redo log: "
                            + e.getMessage(),
                    e);
        } catch (IOException e) {
            throw new ResourceUnreachableException(
                    "changes of resource " + settings.name() + " can't be copied to " + redoSettings.folder()
                            + ", so they wait in the database; if the database loses them now, they can't be replayed",
                    e);
        }
    }

    private RowImageReader ensureConnected() throws SQLException {
        RowImageReader reader = imageReader;
        if (reader == null) {
            Connection open = settings.connect(
                    SideConnections.Purpose.REDO, settings.verifyTimeout().toMillis(), Map.of());
            connection = open;
            open.setNetworkTimeout(
                    Runnable::run, (int) Math.min(settings.answerTimeout().toMillis(), Integer.MAX_VALUE));
            reader = new RowImageReader(open, dialect);
            if (redoSettings.databaseRetention() != null) {
                reader.setRetentionMs(redoSettings.databaseRetention().toMillis());
            }
            imageReader = reader;
            leaseExpiryMs = 0;
        }
        return reader;
    }

    /**
     * Must be called only when nothing is left to copy. The lease then expires after a failure, or when copying cannot
     * keep up, so distributed locks do not have to wait for the backlog.
     */
    private void maybeRenewLease(RowImageReader reader) throws SQLException {
        long nowNanos = System.nanoTime();
        if (leaseExpiryMs == 0 || nowNanos - leaseRenewedNanos >= LEASE_RENEWAL_INTERVAL_NANOS) {
            leaseRenewedNanos = nowNanos;
            leaseExpiryMs = reader.renewShippingLease(LEASE_DURATION_MS);
        }
    }

    /** Whether an application may still rely on this agent to report a branch as finished. */
    private boolean wasLeaseRenewedRecently() {
        return leaseExpiryMs != 0
                && System.nanoTime() - leaseRenewedNanos < TimeUnit.MILLISECONDS.toNanos(2 * LEASE_DURATION_MS);
    }

    /** Copies as many of the leading branches as the limit on changes allows, and returns their ids. */
    private List<BranchId> copyBatch(RowImageReader reader, List<CommittedBranch> branches)
            throws SQLException, IOException {
        List<CommittedBranch> batch = branches;
        List<Change> changes = reader.readChanges(batch, Long.MIN_VALUE, BATCH_CHANGES_MAX + 1);
        while (changes.size() > BATCH_CHANGES_MAX && batch.size() > 1) {
            batch = batch.subList(0, batch.size() / 2);
            changes = reader.readChanges(batch, Long.MIN_VALUE, BATCH_CHANGES_MAX + 1);
        }
        if (changes.size() > BATCH_CHANGES_MAX) {
            copyInParts(reader, batch.get(0), changes);
        } else {
            append(reader, groupChangesByBranch(batch, changes));
        }
        reader.markCopiedToRedoLog(batch);
        return batch.stream().map(CommittedBranch::id).toList();
    }

    private static List<ChangedBranch> groupChangesByBranch(List<CommittedBranch> branches, List<Change> changes) {
        Map<String, List<ChangedRow>> rows = new HashMap<>();
        changes.forEach(change -> rows.computeIfAbsent(change.branchNumber(), none -> new ArrayList<>())
                .add(change.row()));
        return branches.stream()
                .filter(one -> !Trials.isTrial(one.id()))
                .map(one -> toBranchPart(one, rows.getOrDefault(one.branchNumber(), List.of()), 0, true))
                .toList();
    }

    private void copyInParts(RowImageReader reader, CommittedBranch branch, List<Change> first)
            throws SQLException, IOException {
        List<Change> changes = first;
        for (int part = 0; ; part++) {
            List<Change> next = changes.isEmpty()
                    ? List.of()
                    : reader.readChanges(
                            List.of(branch), changes.get(changes.size() - 1).sequence(), BATCH_CHANGES_MAX);
            List<ChangedRow> rows = changes.stream().map(Change::row).toList();
            append(reader, List.of(toBranchPart(branch, rows, part, next.isEmpty())));
            if (next.isEmpty()) {
                return;
            }
            changes = next;
        }
    }

    private static ChangedBranch toBranchPart(CommittedBranch branch, List<ChangedRow> rows, int part, boolean last) {
        return new ChangedBranch(
                branch.id(), branch.prepareOrder(), branch.application(), branch.preparedAtMs(), rows, part, last);
    }

    private void append(RowImageReader reader, List<ChangedBranch> branches) throws SQLException, IOException {
        if (branches.isEmpty()) {
            return; // The batch had only diagnostic trial branches, which are not copied.
        }
        folder.append(branches, reader);
    }

    private void maybePurgeOldFiles() throws IOException {
        long nowNanos = System.nanoTime();
        if (nowNanos - lastFilePurgeNanos >= FILE_PURGE_INTERVAL_NANOS) {
            lastFilePurgeNanos = nowNanos;
            folder.purgeOldFiles();
        }
    }

    private void disconnect() {
        Connection open = connection;
        connection = null;
        imageReader = null;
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
        RowImageReader reader = imageReader;
        try {
            folder.close();
            if (reader != null && leaseExpiryMs != 0) {
                reader.releaseShippingLease(leaseExpiryMs);
            }
        } catch (IOException | SQLException e) {
            LOG.warn(
                    "resource {}: its redo log was not closed cleanly, and will be repaired at the next start",
                    settings.name(),
                    e);
        }
        leaseExpiryMs = 0;
        disconnect();
    }
}
