package io.nemcon.node;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.lease.LeaseKeeper;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Answer.SessionInfo;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's duties beside requests: it forms the group, grants and ends leases, removes outcomes past their
 * retention, has the replicas compare their state, and puts versions of the ledger in force. Apply thread only, except
 * {@link #leading} and {@link #firstLed}.
 *
 * <p>FOLLOWING -lead-> STARTING (its first entry is proposed) -that entry is applied-> LEADING -follow-> FOLLOWING.
 */
final class LeaderDuties {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderDuties.class);

    /** A tick this late means that the whole process stood still. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Longest interval between removals of old outcomes. It is a tenth of the retention if that is shorter. */
    private static final long FORGET_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int FORGET_SHARE = 10;

    /** Time without any entry after which one is written, if something waits for the ledger's time to pass. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long entries are written for a member that came back. {@link LeadersTime} needs two seconds of them. */
    private static final long SHOWN_NS = TimeUnit.SECONDS.toNanos(6);

    /** Interval at which locks are checked that are reserved after their holder's death. */
    private static final long DELAYS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private enum Phase {
        FOLLOWING,
        STARTING,
        LEADING
    }

    private final Host host;
    private final LedgerNodeConfig config;
    private final Supplier<Ledger> ledger;
    private final VersionGate versions;
    private final BiFunction<Command, Long, CompletableFuture<Result>> propose;
    private final Runnable onLeading;
    private final LeaseKeeper leases;
    private final SilentSessions silent;
    private final CompletableFuture<Void> firstLed = new CompletableFuture<>();

    /** Written by the apply thread, and read by any thread so that requests are refused early. */
    private volatile Phase phase = Phase.FOLLOWING;

    private long term;

    /** Whether the first entry of this term is under way or applied. */
    private boolean startProposed;

    private long lastTickNs;
    private long forgotNs;
    private long hashedNs;
    private long comparedIndex;

    /** The entry after the last hash that was compared. While it is the newest one, it is that comparison. */
    private long verifiedIndex;

    private long delaysEndedNs;

    /** The newest entry at the last tick, and when a tick first saw it. */
    private long movedIndex;

    private long movedNs;

    /** When it was last counted whether anything waits for time to pass. */
    private long countedNs;

    /** Whether the ends of sessions from before a restart are being written. */
    private boolean gettingReady;

    /** The other members' versions at the last look. */
    private @Nullable Map<String, Integer> others;

    /** When a member was last seen that was away at the look before. */
    private long cameBackNs;

    private boolean expiryUnderWay;

    private boolean raiseUnderWay;

    /** @param onLeading called whenever this node begins to take requests */
    LeaderDuties(
            Host host,
            LedgerNodeConfig config,
            Supplier<Ledger> ledger,
            VersionGate versions,
            BiFunction<Command, Long, CompletableFuture<Result>> propose,
            Runnable onLeading) {
        this.host = host;
        this.config = config;
        this.ledger = ledger;
        this.versions = versions;
        this.propose = propose;
        this.onLeading = onLeading;
        this.leases = new LeaseKeeper(config.disconnectGrace().toNanos());
        this.silent =
                new SilentSessions(this::proposeOwn, session -> ledger.get().isAlive(session));
    }

    SilentSessions silent() {
        return silent;
    }

    LeaseKeeper leases() {
        return leases;
    }

    CompletableFuture<Void> firstLed() {
        return firstLed;
    }

    boolean leading() {
        return phase == Phase.LEADING;
    }

    void lead(long newTerm) {
        leases.follow();
        phase = Phase.STARTING;
        term = newTerm;
        proposeStart();
    }

    /** Only one that is proposed first counts, so it may be proposed again. */
    private void formGroup() {
        long bits;
        do {
            bits = host.randomLong();
        } while (bits == 0);
        proposeOwn(new Command.FormGroup(new GroupId(bits), 1));
        raiseVersion(versions.newest());
    }

    private void proposeStart() {
        if (ledger.get().group() == null) {
            formGroup();
        }
        long startedTerm = term;
        startProposed = true;
        proposeFirstEntry().whenComplete((done, failure) -> {
            boolean formed = ledger.get().group() != null; // else the entry that was to form it is lost
            if (failure == null && formed) {
                started(startedTerm);
            } else if (startedTerm == term) {
                startProposed = false;
            }
        });
    }

    private CompletableFuture<Result> proposeFirstEntry() {
        return propose.apply(new Command.LeaderStarted(), term);
    }

    /**
     * Begins to lead. The first entry of this leader's term is applied, so its ledger has everything that was committed
     * before, and knows every session (Raft 8).
     */
    private void started(long startedTerm) {
        if (phase != Phase.STARTING || startedTerm != term) {
            return;
        }
        phase = Phase.LEADING;
        long nowNs = host.nanoTime();
        lastTickNs = nowNs;
        forgotNs = nowNs;
        hashedNs = nowNs;
        countedNs = nowNs - IDLE_NS;
        others = null;
        cameBackNs = nowNs - SHOWN_NS;
        List<SessionInfo> alive = ledger.get().aliveSessions();
        silent.lead(alive.stream().map(SessionInfo::session).toList());
        for (SessionInfo session : alive) {
            // even if its end is already proposed: if that entry is lost, the lease ends the session
            leases.inherit(
                    session.session(),
                    TimeUnit.MILLISECONDS.toNanos(session.ttlMs()),
                    silent.inheritedNs(session.session()),
                    nowNs);
        }
        config.routineLog()
                .log(
                        LOG,
                        "this node leads in term {}; {} alive",
                        term,
                        Plurals.count(leases.size(), "session is", "sessions are"));
        getReady();
        onLeading.run();
    }

    /**
     * Completes {@link #firstLed}. Before that it ends the sessions of this process from before a restart, if so
     * configured: a caller that waits for this node opens a new session next.
     */
    private void getReady() {
        if (firstLed.isDone() || gettingReady) {
            return;
        }
        List<CompletableFuture<Result>> ends = new ArrayList<>();
        if (config.endSessionsAtStart()) {
            for (SessionInfo session : ledger.get().aliveSessions()) {
                ends.add(proposeOwn(new Command.EndSession(session.session(), EndReason.RESTARTED, term)));
            }
        }
        gettingReady = true;
        CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)).whenComplete((done, failure) -> {
            gettingReady = false;
            if (failure == null) {
                firstLed.complete(null);
            }
        });
    }

    /**
     * Renews the lease of a session that was opened. Opening may have been repeated, which also proves that the client
     * is alive. The request was committed after it was received, which proves that this node led.
     */
    void opened(SessionId session, long receivedNs, boolean connected) {
        if (leading()) {
            leases.renew(session, receivedNs, connected);
            silent.heard(session); // nobody waits for it, because the client counts its lease from its first attempt
        }
    }

    /**
     * Acknowledges a heartbeat whose lease was renewed. If the log says that its session is silent, withdraws that
     * first, and then has the heartbeat handled again.
     */
    void acknowledge(SessionId session, CompletableFuture<Boolean> alive, Runnable again) {
        boolean noted = silent.isNoted(session);
        CompletableFuture<Void> withdrawn = silent.heard(session);
        if (!noted) {
            alive.complete(true);
            return;
        }
        withdrawn.thenRun(again).exceptionally(failure -> {
            alive.completeExceptionally(
                    failure instanceof CompletionException && failure.getCause() != null
                            ? failure.getCause()
                            : failure);
            return null;
        });
    }

    void follow() {
        phase = Phase.FOLLOWING;
        leases.follow();
    }

    /** Whether nothing may become due within a fraction of a second. */
    boolean isIdle() {
        Ledger now = ledger.get();
        return phase == Phase.FOLLOWING
                || phase == Phase.LEADING
                        && firstLed.isDone()
                        && leases.size() == 0
                        && !now.hasLockDelays()
                        && now.instancesDueMs() == Long.MAX_VALUE;
    }

    void tick(long nowNs) {
        if (phase == Phase.STARTING && !startProposed) {
            proposeStart();
        }
        if (phase != Phase.LEADING) {
            return;
        }
        getReady();
        long passedNs = nowNs - lastTickNs;
        if (passedNs > PAUSE_NS) {
            config.routineLog()
                    .warn(
                            LOG,
                            "this node was paused for {}, so it extends all session leases by that time",
                            Durations.rounded(passedNs / 1_000_000));
            leases.resumedAfterPause(passedNs, nowNs);
            if (ledger.get().instancesDueMs() < Long.MAX_VALUE) {
                proposeOwn(new Command.LeaderStarted()); // renewals of instances may be waiting unread too
                silent.writeNotes(); // that entry voids the earlier ones
            }
        } else {
            silent.served(passedNs);
        }
        lastTickNs = nowNs;
        leases.due(nowNs).forEach(this::expire);
        if (nowNs - forgotNs >= Math.min(FORGET_INTERVAL_NS, config.retention().toNanos() / FORGET_SHARE)) {
            forgotNs = nowNs;
            long retentionMs = config.retention().toMillis();
            if (ledger.get().hasToForget(estimatedTimeMs(nowNs) - retentionMs)
                    || ledger.get().hasOutcomesToPrune(retentionMs)) {
                proposeOwn(new Command.ForgetExpired(retentionMs));
            }
        }
        compareState(nowNs);
        keepTimeGoing(nowNs);
        endLockDelays(nowNs);
        expireInstances(nowNs);
        raiseVersion(versions.next());
    }

    /**
     * Puts a later version of the ledger in force once every member knows it. A new group begins with the latest one.
     */
    private void raiseVersion(int version) {
        if (!raiseUnderWay && version > versions.inForce()) {
            raiseUnderWay = true;
            proposeOwn(new Command.RaiseVersion(version)).whenComplete((done, failure) -> raiseUnderWay = false);
        }
    }

    /**
     * Removes service instances that are due. The time of a new entry is estimated here from the last one; the ledger
     * decides by the entry's own time.
     */
    private void expireInstances(long nowNs) {
        if (!expiryUnderWay && ledger.get().instancesDueMs() <= estimatedTimeMs(nowNs)) {
            expiryUnderWay = true;
            proposeOwn(new Command.ExpireInstances()).whenComplete((done, failure) -> expiryUnderWay = false);
        }
    }

    private long estimatedTimeMs(long nowNs) {
        return ledger.get().timeMs() + TimeUnit.NANOSECONDS.toMillis(nowNs - movedNs);
    }

    /**
     * Writes an entry if there was none for a while. The ledger's time passes only with entries, and branches that wait
     * for their agents have to reach the age at which an agent looks at them. Members that came back learn the time
     * from them too: the next leader may be one whose own clock is wrong.
     */
    private void keepTimeGoing(long nowNs) {
        lookWhoCameBack(nowNs);
        Ledger now = ledger.get();
        if (now.index() != movedIndex) {
            movedIndex = now.index();
            movedNs = nowNs;
        } else if (nowNs - movedNs >= IDLE_NS && nowNs - countedNs >= IDLE_NS) {
            countedNs = nowNs;
            if (nowNs - cameBackNs < SHOWN_NS || now.unfinished() > 0) {
                movedNs = nowNs;
                proposeOwn(new Command.ForgetExpired(config.retention().toMillis()));
            }
        }
    }

    private void lookWhoCameBack(long nowNs) {
        Map<String, Integer> before = others;
        Map<String, Integer> now = versions.ofOthers();
        if (now == before || now == null) {
            return;
        }
        others = now;
        if (now.entrySet().stream()
                .anyMatch(one -> one.getValue() > 0 && (before == null || before.getOrDefault(one.getKey(), 0) == 0))) {
            cameBackNs = nowNs;
        }
    }

    /** Has the ledger end delays of reserved locks. It decides by the entry's time which ones are over. */
    private void endLockDelays(long nowNs) {
        if (nowNs - delaysEndedNs >= DELAYS_INTERVAL_NS && ledger.get().hasLockDelays()) {
            delaysEndedNs = nowNs;
            if (ledger.get().lockDelaysDueMs() <= estimatedTimeMs(nowNs)) { // a minimum time may last for days
                proposeOwn(new Command.EndLockDelays());
            }
        }
    }

    private void expire(SessionId session) {
        proposeEnd(session).whenComplete((result, failure) -> {
            if (failure instanceof GroupException refused && refused.knowledge() == GroupException.Knowledge.NOT_DONE) {
                leases.notProposed(session);
            }
        });
    }

    private CompletableFuture<Result> proposeEnd(SessionId session) {
        return propose.apply(new Command.EndSession(session, EndReason.EXPIRED, term), term);
    }

    /** Has the replicas compare their state, unless nothing was written since they last did. */
    private void compareState(long nowNs) {
        if (nowNs - hashedNs >= config.hashInterval().toNanos() && ledger.get().index() != verifiedIndex) {
            hashedNs = nowNs;
            proposeOwn(new Command.NoteHash()).thenAccept(noted -> {
                long notedIndex = ledger.get().notedIndex();
                if (leading() && notedIndex != comparedIndex) {
                    comparedIndex = notedIndex;
                    proposeOwn(new Command.CompareHash(notedIndex, ledger.get().notedHash()))
                            .thenRun(() -> verifiedIndex = notedIndex + 1);
                }
            });
        }
    }

    /** Proposes a command of this node. If it is lost or refused, a later tick or the next leader proposes it again. */
    private CompletableFuture<Result> proposeOwn(Command command) {
        return propose.apply(command, term).whenComplete((result, failure) -> {
            if (failure != null) {
                LOG.debug("{} was not applied: {}", command, failure.toString());
            }
        });
    }
}
