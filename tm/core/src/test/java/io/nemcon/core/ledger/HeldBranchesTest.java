package io.nemcon.core.ledger;

import static io.nemcon.core.protocol.OperatorCommand.RestoreScope.ONLY_THIS_DATABASE;
import static io.nemcon.core.protocol.OperatorCommand.RestoreScope.SEVERAL_DATABASES;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.Clearance;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * What becomes of committed branches that a restore has brought back as prepared. After each command the ledger is
 * replaced by one that is read from its snapshot.
 */
class HeldBranchesTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");
    private static final Result DONE = new Result.Done();

    private Ledger ledger = new Ledger();
    private SessionId app = new SessionId(1);

    @Test
    void anUnfinishedBranchIsCommittedAndAFinishedOneIsASignOfARestore() {
        start();
        Gtrid tx = commit(1);
        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.COMMIT);

        finish(ORDERS, tx);

        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.FINISHED_BEFORE);
        assertThat(clearance(STOCK, tx)).isEqualTo(Clearance.COMMIT);
    }

    @Test
    void aRestoredDatabaseHoldsItsBranchesAndOtherDatabasesDoNot() {
        start();
        Gtrid tx = commit(1);
        long restore = restored(ORDERS);
        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.HOLD_AND_REPORT);

        reportHeld(ORDERS, tx, "");

        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.HOLD);
        assertThat(clearance(STOCK, tx)).isEqualTo(Clearance.COMMIT);
        assertRefused(close(restore), "holds 1 prepared branch", "nemcon incident restored " + restore);
        assertRefused(resolve(tx, Decision.ABORT), "First say what was restored");
    }

    @Test
    void ifOnlyThisDatabaseWasRestoredItsBranchesAreCommittedEvenAfterTheIncidentIsClosed() {
        start();
        Gtrid tx = finished(1);
        long restore = restored(ORDERS);
        reportHeld(ORDERS, tx, "");

        assertThat(declare(restore, ONLY_THIS_DATABASE)).isEqualTo(DONE);

        assertThat(openIncidents()).extracting(IncidentInfo::incident).containsExactly(restore);
        assertThat(reportHeld(ORDERS, tx, "")).as("a late report").isEqualTo(new Result.NotApplicable());
        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.COMMIT);
        assertThat(close(restore)).isEqualTo(DONE);
        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.COMMIT);

        scan(ORDERS);
        assertThat(clearance(ORDERS, tx)).as("after another restore").isEqualTo(Clearance.FINISHED_BEFORE);
        restored(ORDERS);
        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.HOLD_AND_REPORT);
    }

    @Test
    void afterARestoreOfSeveralDatabasesAnOperatorMayRollBackACommittedTransaction() {
        start();
        Gtrid tx = finished(1);
        long restore = restored(ORDERS);
        reportHeld(ORDERS, tx, "");
        declare(restore, SEVERAL_DATABASES);
        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.HOLD_AND_EXAMINE);
        assertRefused(resolve(finished(2, STOCK), Decision.ABORT), "COMMIT");

        assertThat(resolve(tx, Decision.ABORT)).isEqualTo(new Result.Decided(Outcome.ABORTED, Reason.OPERATOR));

        assertThat(((Answer.Outcomes) ledger.answer(new Query.Outcomes(List.of(tx)))).outcomes())
                .extracting(Answer.OutcomeOf::outcome)
                .containsExactly(Outcome.ABORTED);
        assertThat(clearance(ORDERS, tx)).as("for an agent that asked before").isEqualTo(Clearance.HOLD);
        assertThat(work(ORDERS).branches())
                .extracting(Answer.UnfinishedBranch::decision)
                .containsExactly(Decision.ABORT);
        assertRefused(resolve(tx, Decision.COMMIT), "ann");
        assertRefused(close(restore), "wait until an agent has finished it");
        finish(ORDERS, tx);
        assertThat(close(restore)).isEqualTo(DONE);
        assertThat(openIncidents()).isEmpty();
    }

    @Test
    void oneDecisionCommitsTheBranchesThatSeveralDatabasesHold() {
        start();
        Gtrid tx = finished(1);
        Gtrid other = finished(2);
        for (ResourceName database : List.of(ORDERS, STOCK)) {
            declare(restored(database), SEVERAL_DATABASES);
            reportHeld(database, tx, "");
        }

        resolve(tx, Decision.COMMIT);

        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.COMMIT);
        assertThat(clearance(STOCK, tx)).isEqualTo(Clearance.COMMIT);
        assertThat(clearance(STOCK, other)).isEqualTo(Clearance.HOLD_AND_REPORT);
    }

    @Test
    void aTransactionThatAnOperatorHasCommittedInOneRestoredDatabaseIsNotRolledBackInAnother() {
        start();
        Gtrid tx = finished(1);
        declare(restored(ORDERS), SEVERAL_DATABASES);
        reportHeld(ORDERS, tx, "");
        resolve(tx, Decision.COMMIT);
        declare(restored(STOCK), SEVERAL_DATABASES);
        reportHeld(STOCK, tx, "");

        assertRefused(resolve(tx, Decision.ABORT), "can only be committed here too");
    }

    @Test
    void newEvidenceReplacesOldEvidenceInHeldBranchIncident() {
        start();
        Gtrid tx = finished(1);
        restored(ORDERS);
        reportHeld(ORDERS, tx, "nothing yet");

        reportHeld(ORDERS, tx, "stock has it");

        assertThat(openIncidents())
                .filteredOn(IncidentInfo::isHeld)
                .extracting(IncidentInfo::evidence)
                .containsExactly(IncidentInfo.HELD + "stock has it");
    }

    @Test
    void closingTheIncidentBeforeAnAgentHasReportedReleasesNothing() {
        start();
        Gtrid unfinished = commit(1);
        Gtrid finished = finished(2);

        assertThat(close(restored(ORDERS))).isEqualTo(DONE);

        assertThat(clearance(ORDERS, unfinished)).isEqualTo(Clearance.UNREVIEWED);
        assertThat(clearance(ORDERS, finished)).isEqualTo(Clearance.UNREVIEWED);
        assertThat(clearance(ORDERS, commit(3))).as("decided since").isEqualTo(Clearance.COMMIT);
        scan(ORDERS);
        assertThat(clearance(ORDERS, finished)).isEqualTo(Clearance.FINISHED_BEFORE);
    }

    @Test
    void fullScanClosesIncidentOfHeldBranchThatIsNoLongerPrepared() {
        start();
        Gtrid tx = finished(1);
        long restore = restored(ORDERS);
        long earlier = ledger.index();
        reportHeld(ORDERS, tx, "");
        request(new SessionCommand.Scanned(ORDERS, earlier));
        assertThat(openIncidents()).as("after an older scan").hasSize(2);

        scan(ORDERS);

        assertThat(work(ORDERS).scanWanted()).isFalse();
        assertThat(close(restore)).isEqualTo(DONE);
    }

    @Test
    void anOlderAgentGetsNoWorkAndKeepsTheIncidentOpenUntilTheBranchesAreReleased() {
        start();
        SessionId older = open(2, "old shop");
        request(older, new SessionCommand.RegisterAgent(ORDERS, SessionCommand.RegisterAgent.KNOWS_DECIDERS + 1));
        long restore = restored(ORDERS);
        declare(restore, SEVERAL_DATABASES);

        assertThat(ledger.refusalOf(new Query.Unfinished(ORDERS))).contains("too old");
        assertThat(ledger.refusalOf(new Query.Unfinished(STOCK))).isEmpty();
        assertRefused(close(restore), "'old shop'", "Upgrade or stop it");

        declare(restore, ONLY_THIS_DATABASE);
        assertThat(ledger.refusalOf(new Query.Unfinished(ORDERS))).isEmpty();
        assertThat(close(restore)).isEqualTo(DONE);
    }

    @Test
    void restoreCanBeDeclaredOnlyForOpenRestoreIncident() {
        start();
        Gtrid tx = finished(1);
        long restore = restored(ORDERS);
        long held = ((Result.IncidentOpened) reportHeld(ORDERS, tx, "")).incident();

        assertRefused(declare(held, ONLY_THIS_DATABASE), "no RESOURCE_SET_BACK incident");
        assertRefused(declare(4711, ONLY_THIS_DATABASE), "no RESOURCE_SET_BACK incident");
        finish(ORDERS, tx);
        close(restore);
        assertRefused(declare(restore, ONLY_THIS_DATABASE), "was closed before");
    }

    @Test
    void lastResourceCommitReportedWithoutBranchListDoesNotIndicateRestore() {
        start();
        request(new DeciderCommand.Settled(STOCK, List.of(gtrid(1)), List.of()));
        request(new DeciderCommand.Committed(
                List.of(new DeciderCommand.CommittedThere(gtrid(2), List.of())), List.of()));

        assertThat(clearanceAfterLastResource(1)).isEqualTo(Clearance.COMMIT);
        assertThat(clearanceAfterLastResource(2)).isEqualTo(Clearance.FINISHED_BEFORE);
    }

    @Test
    void lastResourceCommitRecordedUnderOlderLedgerVersionDoesNotIndicateRestore() {
        start(LedgerVersions.WITH_HELD_BRANCHES - 1);
        request(new DeciderCommand.Settled(STOCK, List.of(gtrid(1)), List.of()));

        apply(new Command.RaiseVersion(LedgerVersions.WITH_HELD_BRANCHES));

        assertThat(clearanceAfterLastResource(1)).isEqualTo(Clearance.COMMIT);
    }

    @Test
    void aCommitThatIsDroppedAtTheLimitStillCountsAsUnlisted() {
        UnlistedCommits unlisted = new UnlistedCommits();

        LongStream.rangeClosed(0, Limits.UNLISTED_COMMITS_MAX).forEach(sequence -> unlisted.add(gtrid(sequence + 1)));

        assertThat(unlisted.mayInclude(gtrid(1))).isTrue();
        assertThat(unlisted.mayInclude(new Gtrid(StoryNames.GROUP, StoryNames.INCARNATION, new SessionId(99), 1)))
                .isFalse();
    }

    @Test
    void nothingIsHeldWhileOlderNodesAreInTheGroup() {
        start(LedgerVersions.WITH_HELD_BRANCHES - 1);
        Gtrid tx = finished(1);
        long restore = restored(ORDERS);
        Command declare = new Command.FromOperator(
                "ann", "checked", new OperatorCommand.DeclareRestore(restore, ONLY_THIS_DATABASE));

        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.COMMIT);
        assertThat(ledger.refusalOf(new Query.Unfinished(ORDERS))).isEmpty();
        assertThat(LedgerVersions.OURS.refusalOf(declare, 13, Map.of("tm2", 13)))
                .contains("needs version 14");
        assertThat(close(restore)).isEqualTo(DONE);
        assertThat(SnapshotSection.neededBy(ledger)).doesNotContain(SnapshotSection.HELD_BRANCHES);
    }

    @Test
    void theIncidentCanBeClosedWithoutAnAgentOnceEachHeldTransactionIsDecided() {
        start(LedgerVersions.WITH_QUICK_RESUMPTION);
        Gtrid committed = finished(1);
        Gtrid rolledBack = finished(2);
        long restore = restored(ORDERS);
        reportHeld(ORDERS, committed, "");
        reportHeld(ORDERS, rolledBack, "");
        declare(restore, SEVERAL_DATABASES);
        resolve(committed, Decision.COMMIT);
        assertRefused(close(restore), "holds 1 prepared branch");
        resolve(rolledBack, Decision.ABORT);

        assertThat(close(restore)).isEqualTo(DONE);

        assertThat(clearance(ORDERS, committed)).isEqualTo(Clearance.COMMIT);
        assertThat(clearance(ORDERS, rolledBack)).isEqualTo(Clearance.HOLD);
        finish(ORDERS, committed);
        finish(ORDERS, rolledBack);
        assertThat(openIncidents()).isEmpty();
    }

    @Test
    void ifAnOperatorHasChosenThatALossOpensAnIncidentAndSuspendsNothing() {
        start(LedgerVersions.WITH_QUICK_RESUMPTION);
        Gtrid tx = finished(1);
        assertThat(asOperator(new OperatorCommand.ChooseOnLoss(ORDERS, true))).isEqualTo(DONE);

        long loss = restored(ORDERS);

        assertThat(restored(ORDERS)).as("the report of another process").isEqualTo(loss);
        assertThat(openIncidents()).singleElement().satisfies(incident -> {
            assertThat(incident.kind()).isEqualTo(IncidentKind.RESOURCE_SET_BACK);
            assertThat(incident.suspends()).isFalse();
            assertThat(incident.reports()).isEqualTo(2);
        });
        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.COMMIT);
        commit(2);
        assertRefused(declare(loss, ONLY_THIS_DATABASE), "was not suspended");
        request(new DeciderCommand.Counted(
                ORDERS, new Answer.PrimaryAnswer.Counter(app, 1, 1, 1, 1, 1), true, List.of()));
        assertThat(restored(ORDERS)).as("a loss after further work").isNotEqualTo(loss);
        restored(STOCK);
        assertThat(clearance(STOCK, tx)).isEqualTo(Clearance.HOLD_AND_REPORT);
    }

    @Test
    void theChoiceEndsNoSuspensionAndClosingItsIncidentEndsNoLaterOne() {
        start(LedgerVersions.WITH_QUICK_RESUMPTION);
        Gtrid tx = finished(1);
        asOperator(new OperatorCommand.ChooseOnLoss(ORDERS, true));
        long accepted = restored(ORDERS);
        asOperator(new OperatorCommand.ChooseOnLoss(ORDERS, false));
        long suspending = restored(ORDERS);
        reportHeld(ORDERS, tx, "");
        asOperator(new OperatorCommand.ChooseOnLoss(ORDERS, true));

        assertThat(restored(ORDERS)).isEqualTo(suspending).isNotEqualTo(accepted);
        assertThat(close(accepted)).isEqualTo(DONE);
        assertThat(clearance(ORDERS, tx)).isEqualTo(Clearance.HOLD);
    }

    @Test
    void onlyTheQuestionThatOlderAgentsDoNotAskShowsTheLogPositionOfAMarker() {
        start(LedgerVersions.WITH_MARKER_POSITIONS);
        Witness whole = new Witness("1915/1@0/16B3748");
        request(new SessionCommand.Decide(
                gtrid(1), Decision.COMMIT, Reason.NONE, List.of(new DecidedBranch(ORDERS, 0, whole))));

        assertThat(ledger.answer(new RestoreQuery.Marker(ORDERS, gtrid(1), 0))).isEqualTo(new Answer.Marker(whole));
        assertThat(((Answer.TransactionDetail) ledger.answer(new Query.Transaction(gtrid(1)))).left())
                .containsExactly(new DecidedBranch(ORDERS, 0, new Witness("1915/1")));
    }

    private void start() {
        start(LedgerVersions.WITH_HELD_BRANCHES);
    }

    private void start(int version) {
        apply(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION));
        apply(new Command.RaiseVersion(version));
        app = open(1, "shop");
        request(new SessionCommand.RegisterAgent(ORDERS, SessionCommand.RegisterAgent.HOLDS_BRANCHES));
        request(new SessionCommand.RegisterAgent(STOCK, SessionCommand.RegisterAgent.HOLDS_BRANCHES));
    }

    private SessionId open(long key, String name) {
        return ((Result.SessionOpened) apply(new Command.OpenSession(1, key, SessionKind.CLIENT, name, 10_000)))
                .session();
    }

    private Gtrid gtrid(long sequence) {
        return new Gtrid(StoryNames.GROUP, StoryNames.INCARNATION, app, sequence);
    }

    private Gtrid commit(long sequence) {
        return commit(sequence, List.of(ORDERS, STOCK));
    }

    private Gtrid commit(long sequence, List<ResourceName> databases) {
        List<DecidedBranch> branches = databases.stream()
                .map(database -> new DecidedBranch(database, 0, Witness.NONE))
                .toList();
        assertThat(request(new SessionCommand.Decide(gtrid(sequence), Decision.COMMIT, Reason.NONE, branches)))
                .isEqualTo(new Result.Decided(Outcome.COMMITTED, Reason.NONE));
        return gtrid(sequence);
    }

    private Gtrid finished(long sequence, ResourceName... only) {
        List<ResourceName> databases = only.length == 0 ? List.of(ORDERS, STOCK) : List.of(only);
        Gtrid tx = commit(sequence, databases);
        databases.forEach(database -> finish(database, tx));
        return tx;
    }

    private void finish(ResourceName database, Gtrid tx) {
        request(new SessionCommand.Finished(List.of(new FinishedBranch(BranchId.of(tx, database, 0)))));
    }

    private long restored(ResourceName database) {
        return ((Result.IncidentOpened)
                        request(new SessionCommand.OpenIncident(IncidentKind.RESOURCE_SET_BACK, database, "", "older")))
                .incident();
    }

    private Result reportHeld(ResourceName database, Gtrid tx, String evidence) {
        String branch = BranchId.of(tx, database, 0).toString();
        return request(new SessionCommand.OpenIncident(
                IncidentKind.FORGOTTEN_BRANCH, database, branch, IncidentInfo.HELD + evidence));
    }

    /** Reports a full scan, which an agent does only if the ledger wants one. */
    private void scan(ResourceName database) {
        assertThat(work(database).scanWanted()).isTrue();
        request(new SessionCommand.Scanned(database, ledger.index()));
    }

    private Answer.Unfinished work(ResourceName database) {
        return (Answer.Unfinished) ledger.answer(new RestoreQuery.UnfinishedWhileHeld(database));
    }

    private Clearance clearance(ResourceName database, Gtrid tx) {
        return clearance(database, BranchId.of(tx, database, 0));
    }

    private Clearance clearanceAfterLastResource(long sequence) {
        return clearance(ORDERS, BranchId.of(gtrid(sequence), ORDERS, 0).decidedElsewhere());
    }

    private Clearance clearance(ResourceName database, BranchId branch) {
        return ((Answer.Clearances) ledger.answer(new RestoreQuery.MayCommit(database, List.of(branch))))
                .clearances()
                .get(0);
    }

    private List<IncidentInfo> openIncidents() {
        return ((Answer.Incidents) ledger.answer(Query.Incidents.open())).incidents();
    }

    private Result declare(long incident, RestoreScope scope) {
        return asOperator(new OperatorCommand.DeclareRestore(incident, scope));
    }

    private Result close(long incident) {
        return asOperator(new OperatorCommand.CloseIncident(incident));
    }

    private Result resolve(Gtrid tx, Decision decision) {
        return asOperator(new OperatorCommand.Resolve(tx, decision));
    }

    private Result asOperator(OperatorCommand command) {
        return apply(new Command.FromOperator("ann", "checked", command));
    }

    private static void assertRefused(Result result, String... words) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.why()).contains(words));
    }

    private Result request(SessionCommand body) {
        return request(app, body);
    }

    private Result request(SessionId sender, SessionCommand body) {
        return apply(new Command.FromSession(new RequestHeader(sender, RequestHeader.IDEMPOTENT, 1, 1), body));
    }

    private Result apply(Command command) {
        long index = ledger.index() + 1;
        Result result = ledger.apply(index, 1, new Entry(index * 1_000, List.of(command)))
                .results()
                .get(0);
        ledger = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
        return result;
    }
}
