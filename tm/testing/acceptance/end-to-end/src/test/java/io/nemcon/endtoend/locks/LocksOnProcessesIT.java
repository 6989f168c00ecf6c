package io.nemcon.endtoend.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.HostedClient;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.group.WireLines;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Locks of real processes that die, stand still and miss answers, in a group of three. Each test has locks of its own.
 */
class LocksOnProcessesIT {

    private static final String DONE = "done";
    private static final int MINUTE_MS = 60_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(Puppet.TIMEOUT_S);

    @AutoClose
    private static final Teardown TEARDOWN = new Teardown();

    @TempDir
    static Path folder;

    private static TmGroup group;
    private static LockShown locks;
    private static Puppet one;
    private static Puppet other;

    @BeforeAll
    static void start() throws Exception {
        group = TEARDOWN.add(TmGroup.start(folder, 3));
        locks = new LockShown(group.endpoints());
        one = puppet("one");
        other = puppet("other");
        one.ready();
        other.ready();
    }

    private static Puppet puppet(String name) throws Exception {
        return TEARDOWN.add(Puppet.start(name, group.endpoints(), List.of(), folder));
    }

    @Test
    void aLeaderThatIsKilledCostsNobodyALockOrAPlace() throws Exception {
        long first = one.locks("lock led");
        CompletableFuture<String> second = other.asks("second", "lock led");
        locks.awaitWaiters("led", 1);
        CompletableFuture<String> third = one.asks("third", "lock led");
        locks.awaitWaiters("led", 2);

        group.leader().orElseThrow().process().kill();

        locks.awaitShown("led", "\"token\":" + first + ",");
        assertThat(locks.json("led")).contains("\"waiterCount\":2");
        assertThat(one.does("begin")).isEqualTo(DONE);
        assertThat(one.does("commit")).as("relying on the lock").isEqualTo(DONE);
        assertThat(one.does("unlock led")).isEqualTo(DONE);
        assertThat(other.token(second)).isGreaterThan(first);
        assertThat(third).as("before the second lets go").isNotDone();
        assertThat(other.get(other.asks("second", "unlock led"))).isEqualTo(DONE);
        assertThat(one.token(third)).isGreaterThan(other.token(second));
        assertThat(one.get(one.asks("third", "unlock led"))).isEqualTo(DONE);
        locks.awaitUnused("led");
    }

    @Test
    void whoeverStoodStillForTooLongCanNotCommit() throws Exception {
        long held = one.locks("lock still");
        assertThat(one.does("begin")).isEqualTo(DONE);
        assertThat(one.does("rely still-too")).isEqualTo(DONE);
        CompletableFuture<String> next = other.asks("next", "lock still still-too");
        locks.awaitWaiters("still-too", 1);

        one.signal(Signals.STOP);
        assertThat(other.token(next)).isGreaterThan(held);
        one.signal(Signals.CONT);

        assertThat(one.does("commit")).isEqualTo("LOCK_LOST");
        assertThat(one.does("unlock still")).isEqualTo("LOST");
        assertThat(other.get(other.asks("next", "unlock still still-too"))).isEqualTo(DONE);
    }

    @Test
    void aGrantWhoseAnswerIsLostIsGivenOnce() throws Exception {
        one.arm("CLIENT_LOCK_CLAIMED", "ERROR");
        long token = one.locks("lock answered");
        one.awaitPassed();

        assertThat(locks.json("answered")).contains("\"holderCount\":1").contains("\"token\":" + token + ",");
        assertThat(one.does("unlock answered")).isEqualTo(DONE);
        assertThat(other.locks("lock answered")).isGreaterThan(token);
        assertThat(other.does("unlock answered")).isEqualTo(DONE);
        locks.awaitUnused("answered");
    }

    @Test
    void whoeverGivesUpWhileItIsGrantedLeavesNothingBehind() throws Exception {
        List<CompletableFuture<String>> flickers = List.of(
                one.asks("first", "flicker brief 60"),
                one.asks("second", "flicker brief 60"),
                other.asks("first", "flicker brief 60"),
                other.asks("second", "flicker brief 60"));
        int got = 0;
        for (CompletableFuture<String> flicker : flickers) {
            got += (int) one.token(flicker);
        }
        assertThat(got).isPositive();
        locks.awaitUnused("brief");
    }

    @Test
    void onlyItsHolderGivesALockUpAndOnlyOnce() throws Exception {
        long first = one.locks("lock own");
        assertThat(other.does("unlock own")).contains("does not hold lock own");
        try (GroupChannel group = channel()) {
            Claimant holder = holder(group, "own");
            Command opening = new JoinSecret(8, 0).openSession(SessionKind.CLIENT, "stranger", MINUTE_MS);
            SessionId stranger = ((Result.SessionOpened) get(group.propose(opening))).session();
            assertThat(release(group, stranger, holder.claim())).isInstanceOf(Result.Done.class);
            assertThat(holder(group, "own").token())
                    .as("after a stranger's release")
                    .isEqualTo(first);

            assertThat(release(group, holder.session(), holder.claim())).isInstanceOf(Result.Done.class);
            long second = other.locks("lock own");
            assertThat(one.does("unlock own")).as("a second time").isEqualTo(DONE);
            Command ofPerson = new Command.FromOperator(
                    "ann", "it hangs", new OperatorCommand.ReleaseLock(new LockName("own"), first));
            assertThat(get(group.propose(ofPerson))).isInstanceOf(Result.Done.class);
            assertThat(holder(group, "own").token())
                    .as("after releases with the first holder's claim and token")
                    .isEqualTo(second);
        }
        assertThat(other.does("unlock own")).isEqualTo(DONE);
        locks.awaitUnused("own");
    }

    /** As clients have one, but for their rules. */
    private static GroupChannel channel() {
        return HostedClient.connect(
                Host.real(),
                NemconConfig.group(group.endpoints()).requestTimeout(TIMEOUT),
                new WireLines("test", WireSecurity.none(), WireLimits.defaults()));
    }

    private static <T> T get(CompletableFuture<T> answer) throws Exception {
        return answer.get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static Claimant holder(GroupChannel group, String lock) throws Exception {
        LockAnswer.Locks found = (LockAnswer.Locks) get(group.query(new LockQuery.Locks(lock, "", 1)));
        return found.locks().get(0).holders().get(0);
    }

    private static Result release(GroupChannel group, SessionId session, long claim) throws Exception {
        RequestHeader header = new RequestHeader(session, RequestHeader.IDEMPOTENT, 0, 0);
        return get(group.propose(new Command.FromSession(header, new LockCommand.Release(List.of(claim)))));
    }

    @Test
    void whateverADeadProcessHeldOrWaitedForGoesToTheNext() throws Exception {
        Puppet mortal = puppet("mortal").ready();
        long held = mortal.locks("lock dead-a dead-b");
        long term = mortal.token(mortal.asks("leads", "lead dead-led"));
        one.locks("lock alive");
        mortal.asks("waits", "lock alive");
        locks.awaitWaiters("alive", 1);
        CompletableFuture<String> afterTheDead = other.asks("waits", "lock alive");
        locks.awaitWaiters("alive", 2);
        CompletableFuture<String> both = other.asks("both", "lock dead-a dead-b");
        CompletableFuture<String> leads = one.asks("leads", "lead dead-led");
        locks.awaitWaiters("dead-a", 1);
        locks.awaitWaiters("election/dead-led", 1);

        mortal.kill();

        assertThat(other.token(both)).isGreaterThan(held);
        assertThat(one.token(leads)).isGreaterThan(term);
        locks.awaitWaiters("alive", 1);
        assertThat(one.does("unlock alive")).isEqualTo(DONE);
        assertThat(other.token(afterTheDead)).isPositive();
        assertThat(other.get(other.asks("waits", "unlock alive"))).isEqualTo(DONE);
        assertThat(other.get(other.asks("both", "unlock dead-a dead-b"))).isEqualTo(DONE);
    }

    @Test
    void ofTwoReadersThatWantToWriteOneIsTold() throws Exception {
        long first = one.locks("share prices");
        assertThat(other.locks("share prices")).isGreaterThan(first);
        CompletableFuture<String> writes = one.asks("main", "lock prices");
        locks.awaitWaiters("prices", 1);

        assertThat(other.does("lock prices")).isEqualTo("DEADLOCK");
        assertThat(other.does("unshare prices")).isEqualTo(DONE);
        assertThat(one.token(writes)).isGreaterThan(first);
        assertThat(one.does("unlock prices")).isEqualTo(DONE);
        assertThat(one.does("unshare prices")).isEqualTo(DONE);
    }
}
