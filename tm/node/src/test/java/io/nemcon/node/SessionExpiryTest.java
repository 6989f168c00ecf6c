package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.Role;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When sessions end while leaders pause and change. Three nodes run on the test's thread and clock. */
class SessionExpiryTest {

    private static final int TTL_MS = 10_000;

    private record Due(long atNs, Runnable action) {}

    private final Queue<Due> timers = new PriorityQueue<>(Comparator.comparingLong(Due::atNs));
    private final Queue<Runnable> actions = new ArrayDeque<>();
    private final Queue<Runnable> uncommitted = new ArrayDeque<>();
    private final List<Member> members = new ArrayList<>();
    private boolean commits = true;
    private long nowNs;
    private long index;
    private long term;
    private Member leader;
    private GroupChannel firstChannel;
    private SessionId session;

    /** A node with its view of a log that all members share. */
    private final class Member implements ReplicatedLog {

        private final LedgerNode node = new LedgerNode(host(), LedgerNodeConfig.forGroup(), this, failure -> {});
        private LogListener listener;

        @Override
        public void start(LogListener started) {
            listener = started;
        }

        @Override
        public void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
            uncommitted.add(() -> {
                if (expectedTerm != term) {
                    callback.failed(ProposeFailure.UNKNOWN, "another node leads");
                    return;
                }
                index++;
                List<List<Result>> results = new ArrayList<>();
                members.forEach(member -> results.add(member.listener.onCommitted(index, term, entry)));
                callback.committed(index, results.get(0));
            });
        }

        @Override
        public void readIndex(ReadCallback callback) {
            actions.add(callback::ready);
        }

        @Override
        public boolean execute(Runnable action) {
            return actions.add(action);
        }

        @Override
        public LogState state() {
            return new LogState(this == leader ? Role.LEADER : Role.FOLLOWER, term, "the leader");
        }

        @Override
        public Map<String, Integer> versionsOfOthers() {
            return Map.of();
        }

        @Override
        public void snapshot() {}

        @Override
        public void close() {}
    }

    /** The real host with the test's clock and timers. */
    private Host host() {
        ClassLoader loader = Host.class.getClassLoader();
        Object timer = Proxy.newProxyInstance(
                loader,
                new Class<?>[] {Host.Timer.class},
                (proxy, method, values) -> method.getName().equals("schedule")
                        ? timers.add(new Due(nowNs + (long) values[1], (Runnable) values[0]))
                        : null);
        return (Host) Proxy.newProxyInstance(
                loader, new Class<?>[] {Host.class}, (proxy, method, values) -> switch (method.getName()) {
                    case "nanoTime" -> nowNs;
                    case "currentTimeMillis" -> TimeUnit.NANOSECONDS.toMillis(nowNs);
                    case "timer" -> timer;
                    default -> method.invoke(Host.real(), values);
                });
    }

    @BeforeEach
    void aGroupWithOneSession() throws Exception {
        for (int i = 0; i < 3; i++) {
            members.add(new Member());
            members.get(i).node.start();
        }
        electNext();
        run(300);
        firstChannel = leader.node.channel("app");
        CompletableFuture<Result> opened =
                firstChannel.propose(new Command.OpenSession(1, 1, SessionKind.CLIENT, "app", TTL_MS));
        run(300);
        session = ((Result.SessionOpened) opened.get(1, TimeUnit.MINUTES)).session();
    }

    @AfterEach
    void close() {
        members.forEach(member -> member.node.close());
    }

    private void elect(Member next) {
        leader = next;
        members.forEach(member -> member.listener.onStateChange(member.state()));
        settle();
    }

    private void electNext() {
        term++;
        elect(members.get((int) (term % members.size())));
    }

    private void settle() {
        while (!actions.isEmpty() || (commits && !uncommitted.isEmpty())) {
            (actions.isEmpty() ? uncommitted : actions).remove().run();
        }
    }

    private void run(long millis) {
        long endNs = nowNs + TimeUnit.MILLISECONDS.toNanos(millis);
        settle();
        while (timers.element().atNs() <= endNs) {
            Due due = timers.remove();
            nowNs = Math.max(nowNs, due.atNs());
            due.action().run();
            settle();
        }
        nowNs = endNs;
    }

    private void pause(long millis) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private boolean isAlive() {
        CompletableFuture<Boolean> alive = leader.node.look(ledger -> ledger.isAlive(session));
        settle();
        return alive.join();
    }

    private CompletableFuture<Boolean> heartbeat() {
        CompletableFuture<Boolean> answer = leader.node.channel("app").heartbeat(session);
        run(100);
        return answer;
    }

    /** Elects leaders that each serve for this long, until the session has ended. Returns how long they served. */
    private long servedUntilTheEnd(long termMs) {
        long servedMs = 0;
        while (isAlive() && servedMs < 10 * TTL_MS) {
            if (servedMs % termMs == 0) {
                electNext();
            }
            run(100);
            servedMs += 100;
        }
        return servedMs;
    }

    @Test
    void pausesOfTheLeaderDoNotRenewTheGraceOfADisconnectedSession() {
        firstChannel.close();
        run(600);
        pause(5_000);
        run(200);
        assertThat(isAlive()).isTrue();
        pause(5_000);
        run(400);

        assertThat(isAlive()).isFalse();
    }

    @Test
    void onlyTheTimeBetweenPausesCountsAgainstASilentSession() {
        for (int i = 0; i < 3; i++) {
            run(3_000);
            pause(3 * TTL_MS);
        }
        run(100);
        assertThat(isAlive()).isTrue();
        run(1_500);

        assertThat(isAlive()).isFalse();
    }

    @Test
    void electionsDoNotKeepADeadSessionAlive() {
        assertThat(servedUntilTheEnd(6_500)).isBetween((long) TTL_MS, TTL_MS + 1_500L);
    }

    @Test
    void sessionExpiresAfterTwiceItsTtlUnderShortLivedLeaders() {
        assertThat(servedUntilTheEnd(2_200)).isBetween(2L * TTL_MS, 2L * TTL_MS + 2_500);
    }

    @Test
    void timeWithoutALeaderDoesNotCount() {
        electNext();
        run(3_000);
        term++;
        elect(null);
        run(10 * TTL_MS);
        electNext();
        run(6_500);

        assertThat(heartbeat()).isCompletedWithValue(true);
    }

    @Test
    void anAcknowledgedHeartbeatGivesAFullTimeToLiveAtTheNextLeader() {
        electNext();
        run(8_000);
        assertThat(heartbeat()).isCompletedWithValue(true);

        assertThat(servedUntilTheEnd(2 * TTL_MS)).isGreaterThanOrEqualTo(TTL_MS);
    }

    @Test
    void aHeartbeatIsNotAcknowledgedWhileTheLogSaysThatItsSessionIsSilent() {
        electNext();
        run(8_000);
        commits = false;

        CompletableFuture<Boolean> answer = heartbeat();

        assertThat(answer).isNotDone();
        commits = true;
        electNext();
        assertThat(answer).isCompletedExceptionally();
    }

    /** As after a transfer of leadership that failed. */
    @Test
    void heartbeatClearsLoggedSilenceAfterLeaderRestartsInSameTerm() {
        electNext();
        run(8_000);
        elect(leader);
        assertThat(heartbeat()).isCompletedWithValue(true);

        assertThat(servedUntilTheEnd(2 * TTL_MS)).isGreaterThanOrEqualTo(TTL_MS);
    }

    @Test
    void nodeRestoredFromSnapshotIgnoresOutdatedRecordOfSessionSilence() {
        electNext();
        run(8_000);
        Member away = members.get((members.indexOf(leader) + 1) % members.size());
        members.remove(away);
        assertThat(heartbeat()).isCompletedWithValue(true);
        away.listener.restoreSnapshot(index, term, leader.listener.takeSnapshot());
        members.add(away);

        term++;
        elect(away);
        run(TTL_MS - 100);

        assertThat(isAlive()).isTrue();
    }
}
