package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.OutcomeRetention.Checkpoint;
import io.nemcon.core.protocol.LedgerVersions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Forgets old outcomes of living sessions, in whole {@link SequenceBlock blocks}. They are FORGOTTEN then, exactly like
 * those of a forgotten session. One object serves one command or one question.
 *
 * <pre>
 * checkpoint   the session's watermark is noted with the time: everything below it is decided
 * expired      the retention time has passed since; every resource is asked for a scan
 * forgotten    every resource was scanned since, and no transaction below it is unfinished or being asked about
 * </pre>
 *
 * <p>An agent reports a scan although branches of living owners are still prepared, because there always are some. So
 * agents are told that an expired transaction has no living owner. Agents of every release then finish its branches at
 * once, and report no scan while one is left. For the same reason scans from before the expiry do not count.
 *
 * <p>A restored database may have old branches prepared again. Nothing is forgotten while one is known to be restored,
 * and after an operator has accepted it, all resources have to be scanned again.
 */
final class OutcomePruning {

    /** Checkpoints in one retention time. An outcome may be kept longer than that time by one such share. */
    private static final int CHECKPOINTS_PER_RETENTION = 8;

    /** While a session has so many checkpoints, its newer outcomes wait for a later one, and are kept longer. */
    private static final int CHECKPOINTS_KEPT = 2 * CHECKPOINTS_PER_RETENTION;

    /** Time after which a scan that was asked for is overdue: one hour. */
    private static final long SCAN_TIMEOUT_MS = 3_600_000;

    private final Ledger ledger;
    private final long retentionMs;
    private final long scannedThrough;
    private final boolean anyRestored;

    /** For each session its lowest sequence that is unfinished or being asked about. Null until it is needed. */
    private @Nullable Map<SessionId, Long> lowestUnsettled;

    OutcomePruning(Ledger ledger, long retentionMs) {
        this.ledger = ledger;
        this.retentionMs = retentionMs;
        this.scannedThrough = ledger.resources.allScannedThrough();
        this.anyRestored =
                ledger.resources.all().stream().anyMatch(resource -> ledger.incidents.setBack(resource.name) != null);
    }

    /** Whether {@link #run} would change anything at the ledger's present time. */
    boolean isDue() {
        return sessions().stream()
                .anyMatch(session -> mayForget(session) || expires(session) || needsCheckpoint(session));
    }

    void run() {
        boolean scansWanted = false;
        for (Session session : sessions()) {
            if (mayForget(session)) {
                session.forgetOldestOutcomes();
            }
            if (expires(session)) {
                session.retention.joinUpTo(ledger.timeMs - retentionMs);
                session.retention.awaitScans(ledger.index, ledger.timeMs);
                scansWanted = true;
            }
            if (needsCheckpoint(session)) {
                session.retention.add(new Checkpoint(SequenceBlock.startOf(session.watermark), ledger.timeMs));
            }
        }
        ledger.sessions.noteAwaitedScans();
        if (scansWanted) {
            ledger.wantAgentsOf(ledger.resources.all());
        }
    }

    /** Returns the newest entry through which scans were asked for long ago; 0 if there is none. */
    long overdueScanIndex() {
        return sessions().stream()
                .filter(session -> ledger.timeMs - session.retention.scanAskedMs() > SCAN_TIMEOUT_MS)
                .mapToLong(session -> session.retention.scanIndex())
                .max()
                .orElse(0);
    }

    /** Discards the scans that expired outcomes have had so far, because a database has another state now. */
    static void scanAgain(Ledger ledger) {
        List<Session> waiting = ledger.sessions.all().stream()
                .filter(session -> session.retention.scanIndex() > 0)
                .toList();
        if (!waiting.isEmpty()) {
            waiting.forEach(session -> session.retention.awaitScans(ledger.index, ledger.timeMs));
            ledger.sessions.noteAwaitedScans();
            ledger.wantAgentsOf(ledger.resources.all());
        }
    }

    private List<Session> sessions() {
        return ledger.version < LedgerVersions.WITH_PRUNED_OUTCOMES ? List.of() : ledger.sessions.alive();
    }

    private boolean needsCheckpoint(Session session) {
        Checkpoint newest = session.retention.newest();
        return SequenceBlock.startOf(session.watermark) > newest.below()
                && ledger.timeMs - newest.timeMs() >= retentionMs / CHECKPOINTS_PER_RETENTION
                && session.retention.checkpointCount() < CHECKPOINTS_KEPT;
    }

    private boolean expires(Session session) {
        Checkpoint oldest = session.retention.oldest();
        return oldest != null && session.retention.scanIndex() == 0 && isOld(oldest);
    }

    /** Checks the age again, because the retention time may have been raised since the expiry. */
    private boolean mayForget(Session session) {
        Checkpoint oldest = session.retention.oldest();
        long scanIndex = session.retention.scanIndex();
        return oldest != null
                && scanIndex > 0
                && scanIndex <= scannedThrough
                && isOld(oldest)
                && !anyRestored
                && lowestUnsettled().getOrDefault(session.id, Long.MAX_VALUE) >= oldest.below();
    }

    private boolean isOld(Checkpoint checkpoint) {
        return ledger.timeMs - checkpoint.timeMs() >= retentionMs;
    }

    private Map<SessionId, Long> lowestUnsettled() {
        if (lowestUnsettled != null) {
            return lowestUnsettled;
        }
        Map<SessionId, Long> lowest = new HashMap<>();
        Consumer<Gtrid> note = gtrid -> lowest.merge(gtrid.session(), gtrid.sequence(), Math::min);
        ledger.transactions.all().forEach(transaction -> note.accept(transaction.gtrid));
        ledger.settlements.all().forEach(question -> note.accept(question.gtrid));
        ledger.searches.all().forEach(search -> note.accept(search.gtrid));
        lowestUnsettled = lowest;
        return lowest;
    }
}
