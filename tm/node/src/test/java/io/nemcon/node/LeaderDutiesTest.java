package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Applied;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The duties over a real ledger and a log that may be too busy to take what a leader proposes. */
class LeaderDutiesTest {

    private static final int TTL_MS = 10_000;
    private static final int TICK_MS = 50;
    private static final long WHILE_NS = TimeUnit.SECONDS.toNanos(10);

    private Ledger ledger = new Ledger();
    private final List<Command> taken = new ArrayList<>();
    private long index;
    private boolean busy;

    /** How often it was told that the node takes requests now. */
    private int begun;

    /** How many of the next proposals are lost. */
    private int lost;

    /** What the other members know; null while that is not found out. */
    private Map<String, Integer> others = Map.of();

    private VersionGate versions = new VersionGate(
            new LedgerVersions(LedgerVersions.FIRST, command -> LedgerVersions.FIRST),
            () -> others,
            new RoutineLog(false));

    @BeforeEach
    void aGroupWithASession() {
        apply(new Command.FormGroup(new GroupId(7), 1));
        apply(new Command.OpenSession(1, 1, SessionKind.CLIENT, "app", TTL_MS));
    }

    private Result apply(Command command) {
        index++;
        Applied applied = ledger.apply(index, 1, new Entry(1_000 + index, List.of(command)));
        versions.reached(ledger.version());
        return applied.results().get(0);
    }

    private CompletableFuture<Result> propose(Command command, long term) {
        if (busy || lost-- > 0) {
            return CompletableFuture.failedFuture(
                    new GroupException(GroupException.Knowledge.NOT_DONE, "the log is behind"));
        }
        taken.add(command);
        return CompletableFuture.completedFuture(apply(command));
    }

    private LeaderDuties duties(LedgerNodeConfig config) {
        return duties(config, this::propose);
    }

    private LeaderDuties duties(
            LedgerNodeConfig config, BiFunction<Command, Long, CompletableFuture<Result>> proposing) {
        return new LeaderDuties(Host.real(), config, () -> ledger, versions, proposing, () -> begun++);
    }

    /** Its client has heard no answer yet, so it sends no heartbeat. */
    @Test
    void repeatedOpenSessionRenewsLease() {
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup());
        long startNs = Host.real().nanoTime();
        duties.lead(1);
        SessionId session = ledger.aliveSessions().get(0).session();
        for (int ms = 0; ms < 3 * TTL_MS; ms += TICK_MS) {
            long nowNs = startNs + TimeUnit.MILLISECONDS.toNanos(ms);
            if (ms == TTL_MS / 2) {
                duties.opened(session, nowNs, true);
            }
            duties.tick(nowNs);
            assertThat(ledger.isAlive(session)).as("after %s ms", ms).isEqualTo(ms < TTL_MS * 3 / 2);
        }
    }

    @Test
    void leadersFirstEntryIsProposedAgainIfLogWasBusy() {
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup());
        busy = true;
        duties.lead(1);
        duties.tick(Host.real().nanoTime());
        assertThat(duties.leading()).isFalse();
        assertThat(begun).isZero();
        busy = false;
        duties.tick(Host.real().nanoTime());
        duties.tick(Host.real().nanoTime());
        assertThat(begun)
                .as("else requests that wait for a leader would wait longer")
                .isOne();

        assertThat(duties.leading()).isTrue();
        assertThat(taken).containsExactly(new Command.LeaderStarted());
    }

    /** Else it would refuse every session: "the group is not formed yet". */
    @Test
    void leaderBecomesActiveOnlyAfterGroupIsFormed() {
        ledger = new Ledger();
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup());
        lost = 1;
        duties.lead(1);
        assertThat(ledger.group()).isNull();
        assertThat(duties.leading()).isFalse();

        duties.tick(Host.real().nanoTime());

        assertThat(ledger.group()).isNotNull();
        assertThat(duties.leading()).isTrue();
    }

    @Test
    void formerLeaderProposesNothing() {
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup());
        busy = true;
        duties.lead(1);
        duties.follow();
        busy = false;
        duties.tick(Host.real().nanoTime());

        assertThat(duties.leading()).isFalse();
        assertThat(taken).isEmpty();
    }

    /** Else nothing would ever end it, and what it left prepared would be pending for good. */
    @Test
    void sessionFromBeforeRestartExpiresByLeaseIfLogRejectsItsEnd() {
        SessionId former = ledger.aliveSessions().get(0).session();
        LeaderDuties duties = duties(LedgerNodeConfig.embedded(), (command, term) -> {
            busy = command.equals(new Command.EndSession(former, EndReason.RESTARTED, 1));
            return propose(command, term);
        });
        duties.lead(1);
        assertThat(ledger.isAlive(former)).isTrue();
        long laterNs = Host.real().nanoTime();
        for (int i = 0; i < 2 * TTL_MS / TICK_MS; i++) {
            laterNs += TimeUnit.MILLISECONDS.toNanos(TICK_MS);
            duties.tick(laterNs);
        }

        assertThat(ledger.isAlive(former)).isFalse();
        assertThat(taken).contains(new Command.EndSession(former, EndReason.EXPIRED, 1));
    }

    /** Two sessions of one process would each hold the other up. */
    @Test
    void leaderIsNotReadyUntilSessionFromBeforeRestartHasEnded() {
        SessionId former = ledger.aliveSessions().get(0).session();
        Command restarted = new Command.EndSession(former, EndReason.RESTARTED, 1);
        List<Command> refused = new ArrayList<>();
        LeaderDuties duties = duties(LedgerNodeConfig.embedded(), (command, term) -> {
            busy = command.equals(restarted) && refused.isEmpty();
            if (busy) {
                refused.add(command);
            }
            return propose(command, term);
        });
        duties.lead(1);
        assertThat(refused).containsExactly(restarted);
        assertThat(duties.firstLed()).isNotDone();

        duties.tick(Host.real().nanoTime());

        assertThat(ledger.isAlive(former)).isFalse();
        assertThat(duties.firstLed()).isCompleted();
    }

    @Test
    void ledgerVersionIsRaisedOnceEveryMemberSupportsIt() {
        versions = new VersionGate(new LedgerVersions(16, command -> 1), () -> others, new RoutineLog(false));
        apply(new Command.RaiseVersion(14));
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup());
        others = null;
        duties.lead(1);
        long nowNs = Host.real().nanoTime();
        duties.tick(nowNs);
        others = Map.of("tm2", 16, "observer", 14);
        duties.tick(nowNs);
        others = Map.of("tm2", 16, "observer", 0);
        duties.tick(nowNs);
        assertThat(taken).containsExactly(new Command.LeaderStarted());

        others = Map.of("tm2", 16, "observer", 15);
        busy = true;
        duties.tick(nowNs);
        busy = false;
        duties.tick(nowNs);
        duties.tick(nowNs);
        assertThat(ledger.version()).isEqualTo(15);

        others = Map.of("tm2", 16);
        duties.tick(nowNs);
        duties.tick(nowNs);

        assertThat(taken)
                .containsExactly(
                        new Command.LeaderStarted(), new Command.RaiseVersion(15), new Command.RaiseVersion(16));
    }

    /** As in old data, or in a new group whose first leader has died before it could raise the version. */
    @Test
    void versionThatClientsNeedIsPutInForceWhileAMemberIsDown() {
        versions = new VersionGate(LedgerVersions.OURS, () -> others, new RoutineLog(false));
        others = Map.of("tm2", LedgerVersions.OURS.newest(), "tm3", 0);
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup());

        duties.lead(1);
        duties.tick(Host.real().nanoTime());

        assertThat(ledger.version()).isEqualTo(LedgerVersions.OLDEST_PEER);
    }

    /** Its clock may be wrong, and it may lead next. */
    @Test
    void idleLeaderWritesSomeEntriesSoThatReturningMemberLearnsLedgerTime() {
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup());
        others = Map.of("tm2", 0, "tm3", 0);
        duties.lead(1);
        long nowNs = Host.real().nanoTime();
        assertThat(entriesOfAWhile(duties, nowNs)).isZero();

        others = Map.of("tm2", 1, "tm3", 0);
        assertThat(entriesOfAWhile(duties, nowNs += WHILE_NS)).isBetween(4, 6);

        others = Map.of("tm2", 0, "tm3", 0);
        assertThat(entriesOfAWhile(duties, nowNs += WHILE_NS)).isZero();
        others = Map.of("tm2", 1, "tm3", 0);
        assertThat(entriesOfAWhile(duties, nowNs + WHILE_NS)).isBetween(4, 6);
    }

    @Test
    void idleLeaderComparesHashOnceAndThenWritesNothingUntilOutcomesExpire() {
        apply(new Command.EndSession(ledger.aliveSessions().get(0).session(), EndReason.CLOSED, 0));
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup().withRetention(Duration.ofHours(1)));
        duties.lead(1);
        long startNs = Host.real().nanoTime();
        taken.clear();

        tickBetween(duties, startNs, 0, 55);
        assertThat(taken).hasExactlyElementsOfTypes(Command.NoteHash.class, Command.CompareHash.class);

        tickBetween(duties, startNs, 55, 70);
        assertThat(taken).hasAtLeastOneElementOfType(Command.ForgetExpired.class);
        assertThat(taken).filteredOn(Command.CompareHash.class::isInstance).hasSizeGreaterThan(1);
    }

    @Test
    void longLockReservationCausesNoEntriesUntilItExpires() {
        SessionId session = ledger.aliveSessions().get(0).session();
        List<LockWant> job = List.of(LockWant.exclusive(new LockName("job")));
        apply(new Command.FromSession(
                new RequestHeader(session, 1, 1, 1), new LockCommand.Acquire(1, 0, job, false, 0, "")));
        apply(new Command.FromSession(
                new RequestHeader(session, RequestHeader.IDEMPOTENT, 1, 1),
                new LockCommand.Reserve(1, TimeUnit.MINUTES.toMillis(10))));
        apply(new Command.EndSession(session, EndReason.CLOSED, 0));
        LeaderDuties duties = duties(LedgerNodeConfig.forGroup());
        duties.lead(1);
        long startNs = Host.real().nanoTime();

        tickBetween(duties, startNs, 0, 9);
        assertThat(taken).doesNotContain(new Command.EndLockDelays());

        tickBetween(duties, startNs, 9, 30); // this log's entries do not move the ledger's time
        assertThat(taken).contains(new Command.EndLockDelays());
    }

    private static void tickBetween(LeaderDuties duties, long startNs, int fromMinute, int toMinute) {
        for (long ns = TimeUnit.MINUTES.toNanos(fromMinute);
                ns < TimeUnit.MINUTES.toNanos(toMinute);
                ns += Ticks.SELDOM_NS) {
            duties.tick(startNs + ns);
        }
    }

    private int entriesOfAWhile(LeaderDuties duties, long fromNs) {
        taken.clear();
        for (long passedNs = 0; passedNs < WHILE_NS; passedNs += Ticks.SELDOM_NS) {
            duties.tick(fromNs + passedNs);
        }
        return (int)
                taken.stream().filter(Command.ForgetExpired.class::isInstance).count();
    }
}
