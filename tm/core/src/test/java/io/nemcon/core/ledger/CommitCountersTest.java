package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderCommand.Counted;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commit counters of a resource. After each command the ledger is replaced by one read from its snapshot. */
class CommitCountersTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final long TABLE = 3;
    private static final long DATABASE = 77;

    private Ledger ledger = new Ledger();
    private SessionId shop;
    private SessionId billing;

    @BeforeEach
    void countTheFirstStepOfTheShop() {
        apply(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION));
        apply(new Command.RaiseVersion(LedgerVersions.WITH_COUNTERS));
        shop = open("shop");
        billing = open("billing");
        request(shop, new SessionCommand.RegisterAgent(ORDERS, SessionCommand.RegisterAgent.HOLDS_BRANCHES));
        assertThat(begin(step(shop, 1, 1))).isTrue();
    }

    @Test
    void aMoveIsAcceptedOnlyAfterTheFormerDatabaseWasScannedForWhatACrashHasLeft() {
        apply(new Command.RaiseVersion(LedgerVersions.WITH_MOVES));
        request(shop, new SessionCommand.Recognize(ORDERS, "blue", ""));
        apply(new Command.EndSession(billing, EndReason.EXPIRED, 1));
        DeciderCommand.Moved move = new DeciderCommand.Moved(ORDERS, "green", 1);
        assertThat(request(shop, move)).isInstanceOf(Result.NotApplicable.class);

        request(shop, new SessionCommand.Scanned(ORDERS, ledger.index));

        assertThat(request(shop, move)).isInstanceOf(Result.Done.class);
        assertThat(request(shop, new SessionCommand.Recognize(ORDERS, "blue", "")))
                .isEqualTo(new Result.OtherDatabase("green", "shop"));
        assertThat(counters().all()).containsExactly(step(shop, 1, 1));
    }

    @Test
    void lateReportDoesNotLowerCounter() {
        raise(step(shop, 1, 5));
        raise(step(shop, 1, 4));
        begin(step(shop, 1, 1));

        assertThat(counters().all()).containsExactly(step(shop, 1, 5));
    }

    @Test
    void aCounterOutlivesItsSessionUntilAnotherHasVerifiedItsRow() {
        begin(step(billing, 2, 1), 1L);
        assertThat(counters().ofLivingSessions()).containsExactly(step(shop, 1, 1), step(billing, 2, 1));

        apply(new Command.EndSession(shop, EndReason.CLOSED, 1));
        raise(step(billing, 2, 2));
        assertThat(counters().ofEndedSessions()).containsExactly(step(shop, 1, 1));

        begin(step(billing, 3, 3), 1L);
        assertThat(counters().all()).containsExactly(step(billing, 3, 3));
    }

    @Test
    void onlyASessionThatWasNotClosedMayHaveUncountedCommits() {
        apply(new Command.EndSession(shop, EndReason.CLOSED, 1));
        assertThat(counters().lastCrashIndex()).isZero();

        apply(new Command.EndSession(billing, EndReason.EXPIRED, 1));
        long expiry = ledger.index();
        apply(new Command.EndSession(open("reports"), EndReason.CLOSED, 1));

        assertThat(counters().lastCrashIndex()).isEqualTo(expiry);
    }

    @Test
    void lateReportForReplacedCounterRowIsRejected() {
        begin(step(shop, 2, 2), 1L);

        assertThat(begin(step(shop, 1, 1))).isFalse();
        assertThat(raise(step(shop, 1, 9))).isFalse();
        assertThat(counters().all()).containsExactly(step(shop, 2, 2));
    }

    @Test
    void aSessionCannotReportTheRowOfAnother() {
        assertThat(request(billing, new Counted(ORDERS, step(shop, 1, 9), true, List.of())))
                .isEqualTo(new Result.NotApplicable());
    }

    @Test
    void newDatabaseIdReplacesOnlyCountersOfSameTable() {
        Counter inOtherSchema = new Counter(open("reports"), TABLE + 1, 5, 0, 7, 1);
        Counter afterSchemaClean = new Counter(billing, TABLE, DATABASE + 1, 0, 2, 1);

        begin(inOtherSchema);
        begin(afterSchemaClean);

        assertThat(counters().all()).containsExactly(inOtherSchema, afterSchemaClean);
    }

    @Test
    void counterValuesFromBeforeDataLossAreDiscardedWhenIncidentIsClosed() {
        Result opened =
                request(billing, SessionCommand.OpenIncident.of(IncidentKind.RESOURCE_SET_BACK, ORDERS, "", "lost"));
        assertThat(begin(step(billing, 2, 1))).isFalse();

        long incident = ((Result.IncidentOpened) opened).incident();
        apply(new Command.FromOperator("ann", "replayed", new OperatorCommand.CloseIncident(incident)));

        assertThat(raise(step(shop, 1, 2))).isFalse();
        assertThat(counters().all()).containsExactly(step(shop, 1, 0));
        assertThat(begin(step(shop, 3, 3), 1L)).isTrue();
    }

    @Test
    void groupRestoreResetsExpectedCounterValues() {
        ledger = Restoration.of(ledger);

        assertThat(counters().ofEndedSessions()).containsExactly(step(shop, 1, 0));
    }

    @Test
    void aResourceWithSeveralPrimariesHasNoCounters() {
        apply(new Command.FromOperator(
                "ann", "a cluster", new OperatorCommand.BindResource(ORDERS, OperatorCommand.BindResource.ANY)));

        assertThat(raise(step(shop, 1, 2))).isFalse();
        assertThat(counters()).isEqualTo(new PrimaryAnswer.Counters(false, List.of(), List.of(), 0));
    }

    @Test
    void oldestCounterIsEvictedAtLimit() {
        CommitCounters counters = new CommitCounters();
        for (int i = 1; i <= Counted.COUNTERS_MAX + 1; i++) {
            counters.counted(new Counted(ORDERS, step(new SessionId(i), i, 1), true, List.of()), session -> true);
        }

        assertThat(counters.answer(session -> true, 0).all())
                .hasSize(Counted.COUNTERS_MAX)
                .noneMatch(counter -> counter.writer() == 1);
    }

    @Test
    void counterReportIsRefusedWhileGroupHasOlderNodes() {
        Command report = new Command.FromSession(
                new RequestHeader(shop, RequestHeader.IDEMPOTENT, 1, 1),
                new Counted(ORDERS, step(shop, 1, 2), false, List.of()));

        assertThat(LedgerVersions.OURS.refusalOf(report, 13, Map.of("tm2", 13))).contains("needs version 14");
    }

    private static Counter step(SessionId session, long writer, long steps) {
        return new Counter(session, TABLE, DATABASE, 0, writer, steps);
    }

    private boolean begin(Counter step, Long... verified) {
        return request(step.session(), new Counted(ORDERS, step, true, List.of(verified))) instanceof Result.Done;
    }

    private boolean raise(Counter step) {
        return request(step.session(), new Counted(ORDERS, step, false, List.of())) instanceof Result.Done;
    }

    private PrimaryAnswer.Counters counters() {
        return (PrimaryAnswer.Counters) ledger.answer(new DeciderQuery.Counters(ORDERS));
    }

    private SessionId open(String name) {
        Command open = new Command.OpenSession(1, ledger.index(), SessionKind.CLIENT, name, 10_000);
        return ((Result.SessionOpened) apply(open)).session();
    }

    private Result request(SessionId sender, SessionCommand body) {
        return apply(new Command.FromSession(new RequestHeader(sender, RequestHeader.IDEMPOTENT, 1, 1), body));
    }

    private Result apply(Command command) {
        Result result = ledger.apply(ledger.index() + 1, 1, new Entry(1_000 + ledger.index(), List.of(command)))
                .results()
                .get(0);
        ledger = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
        return result;
    }
}
