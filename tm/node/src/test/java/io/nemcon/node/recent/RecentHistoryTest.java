package io.nemcon.node.recent;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.node.recent.Changes.Topic;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node's memory of events, fed by commands to a ledger. */
class RecentHistoryTest {

    private static final GroupId GROUP = new GroupId(5);
    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");

    private final Ledger ledger = new Ledger();
    private final RecentHistory history = new RecentHistory(20);
    private SessionId shop = new SessionId(1);
    private SessionId agent = new SessionId(1);

    @BeforeEach
    void openSessions() {
        apply(new Command.FormGroup(GROUP, 1));
        shop = open("shop");
        agent = open("agent");
    }

    private Result apply(Command... commands) {
        long index = ledger.index() + 1;
        Entry entry = new Entry(1_000 * index, List.of(commands));
        var applied = ledger.apply(index, 1, entry);
        history.applied(index, ledger.timeMs(), entry, EntryCodec.encode(entry), applied);
        return applied.results().get(0);
    }

    private SessionId open(String name) {
        Command opening = new Command.OpenSession(1, name.hashCode(), SessionKind.CLIENT, name, 10_000);
        return ((Result.SessionOpened) apply(opening)).session();
    }

    private Result ask(SessionId session, SessionCommand request) {
        return apply(new Command.FromSession(new RequestHeader(session, 0, 0, 0), request));
    }

    private Gtrid tx(long sequence) {
        return new Gtrid(GROUP, 1, shop, sequence);
    }

    private void decide(SessionId by, Gtrid gtrid, Decision decision, Reason reason, ResourceName... resources) {
        List<DecidedBranch> branches = Arrays.stream(resources)
                .map(one -> new DecidedBranch(one, 0, Witness.NONE))
                .toList();
        ask(by, new SessionCommand.Decide(gtrid, decision, reason, branches));
    }

    private void finish(SessionId by, Gtrid gtrid, ResourceName resource) {
        ask(by, new SessionCommand.Finished(List.of(new FinishedBranch(BranchId.of(gtrid, resource, 0)))));
    }

    private List<String> told(Gtrid gtrid) {
        List<TransactionEvent> events = history.eventsOf(gtrid, ledger::nameOf);
        assertThat(TransactionEvent.decode(TransactionEvent.encode(events))).isEqualTo(events);
        return events.stream()
                .map(one -> one.what() + " " + one.name() + " " + one.resource())
                .map(String::strip)
                .toList();
    }

    @Test
    void historyShowsWhichSessionFinishedEachBranch() {
        Gtrid gtrid = tx(1);
        decide(shop, gtrid, Decision.COMMIT, Reason.NONE, ORDERS, STOCK);
        finish(shop, gtrid, ORDERS);
        apply(new Command.EndSession(shop, EndReason.CLOSED, 0));
        finish(agent, gtrid, STOCK);
        finish(agent, gtrid, STOCK);
        finish(agent, gtrid, ORDERS);

        assertThat(told(gtrid))
                .containsExactly("DECIDED shop", "FINISHED shop orders", "SESSION_ENDED shop", "FINISHED agent stock");
        assertThat(told(tx(2))).containsExactly("SESSION_ENDED shop");
    }

    @Test
    void conflictingLaterDecisionIsRecordedAsTooLate() {
        Gtrid gtrid = tx(1);
        ask(agent, new SessionCommand.Join(gtrid));
        decide(agent, gtrid, Decision.ABORT, Reason.OWNER_UNKNOWN, ORDERS);
        decide(shop, gtrid, Decision.COMMIT, Reason.NONE, ORDERS);
        decide(agent, gtrid, Decision.ABORT, Reason.OWNER_UNKNOWN, ORDERS);

        assertThat(told(gtrid)).containsExactly("JOINED agent", "DECIDED agent", "TOO_LATE shop");
        assertThat(history.eventsOf(gtrid, ledger::nameOf).get(1).reason()).isEqualTo(Reason.OWNER_UNKNOWN);
    }

    @Test
    void lastResourceQueryAndAnswerAreRecordedOnce() {
        Gtrid gtrid = tx(1);
        ask(shop, new DeciderCommand.DecidesIn(List.of(STOCK)));
        apply(new Command.EndSession(shop, EndReason.CLOSED, 0));
        ask(agent, new DeciderCommand.Settle(ORDERS, List.of(gtrid)));
        ask(agent, new DeciderCommand.Settle(ORDERS, List.of(gtrid)));
        ask(agent, new DeciderCommand.Settled(STOCK, List.of(gtrid), List.of()));

        assertThat(told(gtrid)).containsExactly("SESSION_ENDED shop", "ASKED agent orders", "ANSWERED agent stock");
    }

    @Test
    void finishedResourcesOfUnfinishedTransactionAreShownAfterItsEventsAreEvicted() {
        apply(new Command.RaiseVersion(LedgerVersions.WITH_USED_DATABASES));
        decide(shop, tx(1), Decision.COMMIT, Reason.NONE, ORDERS, STOCK);
        finish(shop, tx(1), ORDERS);
        for (int i = 2; i <= 30; i++) {
            decide(shop, tx(i), Decision.ABORT, Reason.APPLICATION);
        }

        assertThat(told(tx(1))).isEmpty();
        assertThat(history.eventsOf(tx(1), ledger))
                .extracting(TransactionEvent::resource)
                .containsExactly("orders");
    }

    @Test
    void incidentKeepsFinishedResourcesOfItsTransactionAfterCompletionAndSnapshot() {
        ResourceName billing = new ResourceName("billing");
        apply(new Command.RaiseVersion(LedgerVersions.WITH_USED_DATABASES));
        decide(shop, tx(1), Decision.COMMIT, Reason.NONE, ORDERS, STOCK, billing);
        finish(shop, tx(1), ORDERS);
        loseBranch(tx(1), STOCK);
        assertThat(restored().finishedResources(tx(1))).containsExactly(ORDERS);

        finish(agent, tx(1), billing);
        finish(agent, tx(1), STOCK);

        assertThat(ledger.unfinished()).isZero();
        assertThat(restored().finishedResources(tx(1))).containsExactly(billing, ORDERS);
    }

    @Test
    void theLastResourceIsNamedWhetherItIsReportedBeforeOrAfterTheIncident() {
        apply(new Command.RaiseVersion(LedgerVersions.WITH_USED_DATABASES));
        List<DecidedBranch> left = List.of(new DecidedBranch(STOCK, 0, Witness.NONE));
        ask(shop, DeciderCommand.Committed.of(List.of(new DeciderCommand.CommittedThere(tx(1), left)), List.of()));
        loseBranch(tx(2), STOCK);

        ask(shop, new DeciderCommand.UsedDatabases(List.of(tx(1), tx(2), tx(3)), List.of(ORDERS, STOCK)));
        loseBranch(tx(1), STOCK);
        finish(agent, tx(1), STOCK);

        assertThat(restored().finishedResources(tx(1))).containsExactly(ORDERS);
        assertThat(restored().finishedResources(tx(2))).containsExactly(ORDERS);
        assertThat(restored().finishedResources(tx(3))).isEmpty();
    }

    private void loseBranch(Gtrid gtrid, ResourceName resource) {
        String branch = BranchId.of(gtrid, resource, 0).toString();
        ask(agent, new SessionCommand.OpenIncident(IncidentKind.LOST_BRANCH, resource, branch, "gone"));
    }

    private Ledger restored() {
        return LedgerSnapshot.read(LedgerSnapshot.write(ledger));
    }

    @Test
    void commitsAndRollbacksAreCountedByTheMinuteForAnHour() {
        decide(shop, tx(1), Decision.COMMIT, Reason.NONE, ORDERS);
        decide(agent, tx(1), Decision.ABORT, Reason.OWNER_UNKNOWN, ORDERS);
        decide(shop, tx(2), Decision.ABORT, Reason.APPLICATION);
        ask(shop, DeciderCommand.Committed.of(List.of(new DeciderCommand.CommittedThere(tx(3), List.of())), List.of()));
        DecisionCounts counts = history.changes().decisions();

        assertThat(counts.lastHour(60_000))
                .containsExactly(new DecisionCounts.Minute(0, 2, 1), new DecisionCounts.Minute(60_000, 0, 0));
        assertThat(counts.lastHour(3_600_000))
                .hasSize(60)
                .allMatch(minute -> minute.commits() + minute.rollbacks() == 0);
    }

    @Test
    void onlyTheNewestEventsAreKept() {
        for (int i = 1; i <= 30; i++) {
            decide(shop, tx(i), Decision.ABORT, Reason.APPLICATION);
        }
        assertThat(told(tx(10))).isEmpty();
        assertThat(told(tx(11))).containsExactly("DECIDED shop");
        assertThat(told(tx(30))).containsExactly("DECIDED shop");
    }

    @Test
    void anEventIsFoundAmongTheOtherCommandsOfItsEntry() {
        RequestHeader header = new RequestHeader(shop, 0, 0, 0);
        apply(
                new Command.NoteHash(),
                new Command.FromSession(
                        header, new SessionCommand.Decide(tx(1), Decision.ABORT, Reason.APPLICATION, List.of())),
                new Command.FromSession(
                        header, new SessionCommand.Decide(tx(1), Decision.COMMIT, Reason.NONE, List.of())));

        assertThat(told(tx(1))).containsExactly("DECIDED shop", "TOO_LATE shop");
    }

    /** Each of them takes memory too, and there may be a thousand. */
    @Test
    void decisionWithManyLocksCountsAsSeveralEventsTowardsLimit() {
        decide(shop, tx(1), Decision.ABORT, Reason.APPLICATION);
        List<Long> locks = LongStream.rangeClosed(1, 200).boxed().toList();
        ask(shop, new SessionCommand.Decide(tx(2), Decision.COMMIT, Reason.NONE, List.of(), List.of(), locks));
        assertThat(told(tx(1))).isEmpty();
    }

    @Test
    void changeCounterAdvancesOnlyForAffectedTopic() {
        long locks = history.changes().count(Topic.LOCKS);
        long transactions = history.changes().count(Topic.TRANSACTIONS);
        decide(shop, tx(1), Decision.ABORT, Reason.APPLICATION);
        apply(new Command.NoteHash());

        assertThat(history.changes().count(Topic.LOCKS)).isEqualTo(locks);
        assertThat(history.changes().count(Topic.TRANSACTIONS)).isEqualTo(transactions + 1);
        assertThat(history.changes().index()).isEqualTo(ledger.index());
    }

    @Test
    void electionsAreNotedOnceEachAndTheNewestComeFirst() {
        for (int term = 1; term <= 30; term++) {
            history.follow(new LogState(Role.CANDIDATE, term, ""), term);
            history.follow(new LogState(Role.FOLLOWER, term, "tm1:7650"), term);
            history.follow(new LogState(Role.FOLLOWER, term, "tm1:7650"), term + 1);
        }
        assertThat(history.elections())
                .hasSize(20)
                .startsWith(new ElectionSeen(30, 30, "tm1:7650"), new ElectionSeen(29, 29, "tm1:7650"));
    }
}
