package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A request that fails, or an answer that its receiver can't take, harms no other request. */
class FailingRequestsTest {

    /** The ledger fails at this one. */
    @SuppressWarnings("NullAway")
    private static final Query UNANSWERABLE = new Query.Resource(null);

    @TempDir
    Path folder;

    private final List<Throwable> failures = new ArrayList<>();
    private LedgerNode node;
    private GroupChannel channel;

    @BeforeEach
    void start() throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), failures::add);
        node.start();
        node.leading().get(60, TimeUnit.SECONDS);
        channel = node.channel("test");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    private SessionId open(GroupChannel by, long key) throws Exception {
        Command opening = new Command.OpenSession(key, 1, SessionKind.CLIENT, "app", 600_000);
        SessionId session = ((Result.SessionOpened) get(by.propose(opening))).session();
        assertThat(get(by.heartbeat(session))).isTrue();
        return session;
    }

    private CompletableFuture<Result> request(SessionId session, long number, SessionCommand body) {
        return channel.propose(new Command.FromSession(new RequestHeader(session, number, 0, 0), body));
    }

    private void assertHealthy() throws Exception {
        assertThat(get(channel.query(new Query.Status()))).isInstanceOf(Answer.Status.class);
        assertThat(failures).isEmpty();
    }

    private static void assertRefused(CompletableFuture<?> request, String message) {
        assertThatThrownBy(() -> get(request))
                .cause()
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        GroupException.class,
                        refused -> assertThat(refused.knowledge()).isEqualTo(GroupException.Knowledge.REFUSED));
    }

    @Test
    void failingQueryIsRefusedWithMessageAndNodeStaysHealthy() throws Exception {
        assertRefused(channel.query(UNANSWERABLE), "the node could not process this request");
        assertRefused(channel.read(UNANSWERABLE, ReadLevel.any()), "the node could not process this request");
        assertHealthy();
    }

    /** That is answered while an entry is applied, where a failure is one of the entry. */
    @Test
    void queryThatFailsAfterWaitingForEntryIsRefusedWithMessage() throws Exception {
        CompletableFuture<ReadAnswer> read = channel.read(UNANSWERABLE, ReadLevel.session(node.appliedIndex() + 1));

        open(channel, 1);

        assertRefused(read, "the node could not process this request");
        assertHealthy();
    }

    @Test
    void listenerThatThrowsDoesNotAffectNode() throws Exception {
        GroupChannel failing = node.channel("failing");
        CompletableFuture<Void> told = new CompletableFuture<>();
        failing.onNews(new GroupNews() {
            @Override
            public void agentWanted(List<ResourceName> resources) {}

            @Override
            public void ownerAsked(List<Gtrid> gtrids) {}

            @Override
            public void sessionEnded(SessionId session) {}

            @Override
            public void lockNews(LockNews event) {
                told.complete(null);
                throw new IllegalStateException("a listener's fault");
            }
        });
        SessionId holder = open(failing, 1);
        SessionId waiter = open(channel, 2);
        LockCommand claim =
                new LockCommand.Acquire(1, 0, List.of(LockWant.exclusive(new LockName("stock"))), true, 0, "");
        assertThat(get(request(holder, 1, claim))).isInstanceOf(Result.LockGranted.class);

        assertThat(get(request(waiter, 1, new LockCommand.AskBack(new LockName("stock")))))
                .isEqualTo(new Result.Done());

        get(told);
        assertHealthy();
    }

    /** Each replica would stop at it, at each start. */
    @Test
    void commandTooLargeToDecodeIsNotWrittenToLog() throws Exception {
        SessionId session = open(channel, 1);
        List<Long> tooMany = LongStream.rangeClosed(1, LockCommand.Release.CLAIMS_MAX + 1)
                .boxed()
                .toList();

        assertRefused(request(session, 0, new LockCommand.Release(tooMany)), "can't be written into the log");
        assertRefused(
                request(session, 0, new SessionCommand.Finished(Collections.nCopies(5_000, finished(session)))),
                "can't be written into the log");

        assertHealthy();
    }

    private static FinishedBranch finished(SessionId session) {
        Gtrid gtrid = new Gtrid(new GroupId(7), 1, session, 1);
        return new FinishedBranch(new BranchId(gtrid, 1, 1));
    }
}
