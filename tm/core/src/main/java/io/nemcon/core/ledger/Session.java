package io.nemcon.core.ledger;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One session with the outcomes of its transactions. It is alive until its one end; then it keeps its committed
 * sequences until it is forgotten.
 */
final class Session {

    /**
     * Result of a request, for its repeats.
     *
     * @param requestHash hash of the request: the same number with other content is no repeat
     */
    record Kept(long requestHash, Result result) {}

    final SessionId id;
    final long keyHigh;
    final long keyLow;
    final SessionKind kind;
    final String name;
    final int ttlMs;
    final long openedMs;

    /** Name of the credential that opened it; empty for the shared one. */
    String credential = "";

    /** Null while it is alive. */
    @Nullable
    EndReason endReason;

    long endedMs;
    long endIndex;

    /** Below it nothing is pending: a sequence that is not committed is aborted. */
    long watermark = 1;

    SequenceSet committed = new SequenceSet();

    final OutcomeRetention retention = new OutcomeRetention();

    /** Aborted sequences from the watermark on, while the session is alive. */
    SequenceSet aborted = new SequenceSet();

    /** Sequences that were aborted because a joined session ended: their owner asks for the reason. */
    final TreeSet<Long> abortedWithJoined = new TreeSet<>();

    /** Resources whose databases may decide its transactions. Each is named before the first decision there. */
    final TreeSet<ResourceName> deciders = new TreeSet<>();

    final ServerRuns runs = new ServerRuns();

    /** Whether databases may decide its transactions under locks of their own: see {@link KeptLocks}. */
    boolean keepsLocks;

    /** Resources in which such transactions may have branches. */
    final TreeSet<ResourceName> participants = new TreeSet<>();

    /**
     * Sequences whose abort is final: every database was asked, or only the group could decide. Others may be aborted
     * for good, too: see {@link DeciderRunner#lastWord}.
     */
    SequenceSet abortedForGood = new SequenceSet();

    /** Results below this number are no longer kept. */
    long acknowledged = 1;

    final TreeMap<Long, Kept> results = new TreeMap<>();

    /** What it has said about its part in calls of services. */
    SessionCommand.DescribeService service = SessionCommand.DescribeService.NONE;

    /** Number of its decided transactions with unfinished branches. */
    int unfinished;

    Session(SessionId id, long keyHigh, long keyLow, SessionKind kind, String name, int ttlMs, long openedMs) {
        this.id = id;
        this.keyHigh = keyHigh;
        this.keyLow = keyLow;
        this.kind = kind;
        this.name = name;
        this.ttlMs = ttlMs;
        this.openedMs = openedMs;
    }

    /** Whether the command is a repeat of the one that opened it. */
    boolean isAsIn(Command.OpenSession command) {
        return kind == command.kind()
                && name.equals(command.name())
                && ttlMs == command.ttlMs()
                && credential.equals(command.credential());
    }

    /** Returns null if its process is of a release without join keys. */
    @Nullable
    JoinSecret joinSecret() {
        return JoinSecret.ofSession(keyHigh, keyLow);
    }

    boolean alive() {
        return endReason == null;
    }

    /** Returns its {@link Footprint}, without its outcomes. */
    long bytes() {
        long entries = (long) results.size()
                + deciders.size()
                + participants.size()
                + runs.size()
                + service.hashes().size();
        return Footprint.ofSession(name) + entries * Footprint.ENTRY;
    }

    long outcomeBytes() {
        return committed.bytes() + aborted.bytes() + abortedForGood.bytes();
    }

    /** Whether a snapshot needs anything about databases that decide. */
    boolean decidesElsewhere() {
        return !deciders.isEmpty() || abortedForGood.count() > 0;
    }

    Outcome outcome(long sequence) {
        if (retention.isForgotten(sequence)) {
            return Outcome.FORGOTTEN;
        }
        if (committed.contains(sequence)) {
            return Outcome.COMMITTED;
        }
        if (sequence < watermark || aborted.contains(sequence)) {
            return Outcome.ABORTED;
        }
        if (alive()) {
            return Outcome.PENDING;
        }
        return Restoration.isCutOff(this) ? Outcome.FORGOTTEN : Outcome.ABORTED;
    }

    /**
     * Raises the watermark: the client won't commit anything below it. Requests overtake each other, so the highest one
     * counts.
     */
    void noteWatermark(long word) {
        if (word > watermark) {
            watermark = word;
            aborted.removeBelow(word);
            abortedWithJoined.headSet(word).clear();
        }
    }

    /** Forgets the outcomes below the oldest checkpoint. */
    void forgetOldestOutcomes() {
        long below = retention.forgetOldest();
        committed.removeBelow(below);
        abortedForGood.removeBelow(below);
    }

    /** Drops the results that the client has received. The highest number counts. */
    void noteAcknowledged(long word) {
        if (word > acknowledged) {
            acknowledged = word;
            results.headMap(word).clear();
        }
    }

    /**
     * Keeps a result for a claim that was released before its request came: a late copy is answered, and takes no lock.
     */
    void keepReleased(long claim) {
        if (claim >= acknowledged) {
            results.putIfAbsent(claim, new Kept(0, new Result.Done()));
        }
    }

    void end(EndReason reason, long nowMs, long index) {
        endReason = reason;
        endedMs = nowMs;
        endIndex = index;
        abortedWithJoined.clear();
        aborted.clear(); // of an ended session everything is aborted that is not committed
        results.clear();
        committed.compact();
        retention.stop();
    }

    /**
     * Ends a session that was alive in the backup from which the group is restored. Only the aborts that the backup
     * shows are known.
     */
    void cutOff(long nowMs, long index) {
        endReason = EndReason.GROUP_RESTORED;
        endedMs = nowMs;
        endIndex = index;
        results.clear();
        committed.compact();
        retention.stop();
    }

    void hashInto(StateHash hash) {
        hash.add(id.index())
                .add(keyHigh)
                .add(keyLow)
                .add(kind)
                .add(name)
                .add(ttlMs)
                .add(openedMs);
        if (!credential.isEmpty()) {
            hash.add(credential);
        }
        hash.add(endReason == null ? -1 : endReason.ordinal()).add(endedMs).add(endIndex);
        hash.add(watermark).add(committed.hash()).add(aborted.hash());
        hash.add(acknowledged).add(results.size()).add(unfinished);
        retention.hashInto(hash);
        if (!abortedWithJoined.isEmpty()) {
            abortedWithJoined.forEach(hash::add);
        }
        if (decidesElsewhere()) {
            deciders.forEach(resource -> hash.add(resource.value()));
            hash.add(abortedForGood.hash());
        }
        if (keepsLocks) {
            hash.add(participants.size());
            participants.forEach(resource -> hash.add(resource.value()));
        }
        runs.hashInto(hash);
        if (service.number() != 0) {
            hash.add(service.number()).add(service.servesCalls() ? 1 : 0);
            service.hashes().forEach(one -> hash.add(one.longValue()));
        }
        results.forEach(
                (number, kept) -> hash.add(number).add(kept.requestHash()).add(ResultCodec.encode(kept.result())));
    }
}
