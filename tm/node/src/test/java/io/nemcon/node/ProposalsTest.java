package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.ReplicatedLog.ProposeCallback;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which commands share an entry. Entries are durable when the test says so, and time passes only then. */
class ProposalsTest {

    private static final LoggedCommand COMMAND =
            LoggedCommand.of(new Command.OpenSession(7, 1, SessionKind.CLIENT, "app", 10_000));
    private static final Gtrid GTRID = new Gtrid(new GroupId(1), 1, new SessionId(7), 1);
    private static final Result DONE = new Result.Done();

    private long nanos;
    private boolean patient = true;
    private final Queue<Runnable> timer = new ArrayDeque<>();
    private final Queue<Runnable> handedOver = new ArrayDeque<>();
    private final List<Integer> entries = new ArrayList<>();
    private final Queue<ProposeCallback> underWay = new ArrayDeque<>();

    private final Host host = FakePort.of(Host.class, (method, arguments) -> switch (method) {
        case "nanoTime" -> nanos;
        case "currentTimeMillis" -> 1_700_000_000_000L;
        case "at" -> null;
        case "workforce" -> FakePort.of(Host.Workforce.class, (execute, task) -> handedOver.add((Runnable) task[0]));
        default -> throw new UnsupportedOperationException(method);
    });

    private final ReplicatedLog log = FakePort.of(ReplicatedLog.class, (method, arguments) -> {
        assertThat(method).isEqualTo("propose");
        entries.add(EntryCodec.decode((byte[]) arguments[0]).commands().size());
        underWay.add((ProposeCallback) arguments[2]);
        return null;
    });

    private final Proposals proposals = new Proposals(
            host,
            new EntryTime(host),
            LedgerNodeConfig.forGroup(),
            new GuardedLog(host, log),
            new Answers(host, true),
            FakePort.of(Host.Timer.class, (method, arguments) -> {
                assertThat(method).isEqualTo("schedule");
                timer.add((Runnable) arguments[0]);
                return true;
            }));

    private void propose(int count) {
        for (int i = 0; i < count; i++) {
            proposals.proposeOwn(COMMAND, 1);
        }
    }

    private void oldestIsDurable() {
        int index = entries.size() - underWay.size();
        underWay.remove().committed(index, Collections.nCopies(entries.get(index), DONE));
    }

    /** A lock is released and the next one taken: the second must not wait for the first. */
    @Test
    void fewCommandsAreProposedImmediatelyInSeparateEntries() {
        propose(2);

        assertThat(entries).containsExactly(1, 1);
    }

    @Test
    void commandsArrivingAtInFlightLimitAreBatchedIntoNextEntry() {
        propose(4);
        propose(40);
        assertThat(entries).containsExactly(1, 1, 1, 1);

        oldestIsDurable();

        assertThat(entries).containsExactly(1, 1, 1, 1, 40);
    }

    /** Has sixteen callers at work, whose entries took a millisecond. All of them have their answers. */
    private void manyWereAtWork() {
        propose(17);
        nanos += TimeUnit.MILLISECONDS.toNanos(1);
        oldestIsDurable();
        nanos += TimeUnit.MILLISECONDS.toNanos(2);
        timer.remove().run();
        while (!underWay.isEmpty()) {
            oldestIsDurable();
        }
        assertThat(entries).containsExactly(1, 1, 1, 1, 13);
        entries.clear();
    }

    @Test
    void recentlyConcurrentCallersShareNextEntry() {
        manyWereAtWork();

        propose(16);

        assertThat(entries).containsExactly(16);
    }

    @Test
    void onlyEntriesWithNothingButJoinsAndCommitsWithoutLocksAreUnwatched() {
        SessionCommand join = new SessionCommand.Join(GTRID);

        assertThat(mayBeWatched(join, decide(Decision.COMMIT, List.of()))).isFalse();
        assertThat(mayBeWatched(join, decide(Decision.COMMIT, List.of(5L)))).isTrue();
        assertThat(mayBeWatched(join, decide(Decision.ABORT, List.of()))).isTrue();
        assertThat(mayBeWatched(new SessionCommand.Finished(List.of()), join)).isTrue();
    }

    private static SessionCommand decide(Decision decision, List<Long> tokens) {
        Reason reason = decision == Decision.COMMIT ? Reason.NONE : Reason.APPLICATION;
        return new SessionCommand.Decide(GTRID, decision, reason, List.of(), List.of(), tokens);
    }

    /** Has both commands committed in one entry, and returns what the log is told about it. */
    private boolean mayBeWatched(SessionCommand first, SessionCommand second) {
        RequestHeader header = new RequestHeader(GTRID.session(), 0, 0, 0);
        proposals.propose(LoggedCommand.of(new Command.FromSession(header, first)), 1, () -> true);
        proposals.proposeOwn(LoggedCommand.of(new Command.FromSession(header, second)), 1);
        boolean watched = underWay.element().mayBeWatched();
        oldestIsDurable();
        return watched;
    }

    @Test
    void incompleteBatchIsFlushedByTimer() {
        manyWereAtWork();
        propose(1);
        assertThat(entries).isEmpty();

        nanos += TimeUnit.MILLISECONDS.toNanos(5);
        timer.remove().run();

        assertThat(entries).containsExactly(1);
        assertThat(timer).as("nothing more to look after").isEmpty();
    }

    @Test
    void closeFlushesIncompleteBatch() {
        manyWereAtWork();
        propose(1);

        proposals.close();

        assertThat(entries).containsExactly(1);
    }

    private void proposePatient(int count) {
        for (int i = 0; i < count; i++) {
            proposals.propose(COMMAND, 1, () -> patient);
        }
    }

    @Test
    void deferrableCommandsAreBatchedWithNextUrgentCommand() {
        proposePatient(2);
        assertThat(entries).isEmpty();

        propose(1);

        assertThat(entries).containsExactly(3);
    }

    @Test
    void deferredCommandIsFlushedByTimer() {
        proposePatient(1);
        timer.remove().run(); // it may have come just before
        assertThat(entries).isEmpty();

        timer.remove().run();

        assertThat(entries).containsExactly(1);
        assertThat(timer).as("nothing more to look after").isEmpty();
    }

    @Test
    void commandMadeUrgentByAppliedEntryIsFlushedImmediately() {
        propose(1);
        proposePatient(1);
        assertThat(entries).containsExactly(1);

        patient = false;
        oldestIsDurable();

        assertThat(entries).containsExactly(1, 1);
    }

    @Test
    void manyDeferrableCommandsAreFlushedImmediately() {
        proposePatient(8);

        assertThat(entries).containsExactly(8);
    }

    @Test
    void deferrableCommandsDoNotCountAsConcurrentCallers() {
        int enough = LedgerNodeConfig.forGroup().commandsEnough();
        propose(4 + enough);
        nanos += TimeUnit.MILLISECONDS.toNanos(1);
        while (!underWay.isEmpty()) {
            oldestIsDurable();
        }
        entries.clear();

        proposePatient(1);
        propose(enough);

        assertThat(entries).containsExactly(enough + 1);
    }

    private List<CompletableFuture<Result>> proposeAsClients(int count) {
        return Stream.generate(() -> proposals.propose(COMMAND, 1, DeferrableCommands.NONE))
                .limit(count)
                .toList();
    }

    @Test
    void largeBatchIsCompletedOnAnotherThreadOnlyIfNextEntryIsWaiting() {
        manyWereAtWork();
        List<CompletableFuture<Result>> first = proposeAsClients(16);
        List<CompletableFuture<Result>> second = proposeAsClients(32);
        assertThat(entries).containsExactly(16, 32);

        oldestIsDurable();
        oldestIsDurable();

        assertThat(second).allMatch(CompletableFuture::isDone);
        assertThat(first).noneMatch(CompletableFuture::isDone);
        handedOver.remove().run();
        assertThat(first).allMatch(CompletableFuture::isDone);
    }
}
