package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.calls.AdmittedCalls;
import io.nemcon.core.calls.AdmittedCalls.Knowledge;
import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallCodec;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.calls.SessionCalls;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The admission of calls in a leader's memory. Each new leader has a ledger that was read from a snapshot, and all
 * messages pass through their codec.
 */
class AdmittedCallsTest {

    private static final JoinSecret OF_ORDERS = new JoinSecret(11, 1_200);
    private static final int TTL_MS = 10_000;

    private Ledger ledger = new Ledger();
    private long term = 1;
    private AdmittedCalls leader;
    private Service orders;
    private Service stock;
    private Service otherStock;
    private Service billing;
    private Gtrid gtrid;
    private long startIndex;

    @BeforeEach
    void beginTransaction() {
        apply(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION));
        apply(new Command.RaiseVersion(LedgerVersions.WITH_JOIN_KEYS));
        leader = new AdmittedCalls(new LedgerCallFacts(ledger));
        orders = new Service(OF_ORDERS, "orders", false);
        stock = new Service(new JoinSecret(21, 2_200), "stock", true);
        otherStock = new Service(new JoinSecret(31, 3_200), "stock", true);
        billing = new Service(new JoinSecret(41, 4_200), "billing", true);
        begin(1);
    }

    @Test
    void callsAreAdmittedWithoutTheLogAndTheirJoinsAreLoggedInOrder() {
        assertThat(billing.serve(1, true)).isEqualTo(joined(1));
        assertThat(stock.serve(2, true)).isEqualTo(joined(2));
        assertThat(billing.serve(3, true)).isEqualTo(joined(1));
        assertThat(ledger.index()).isEqualTo(startIndex);
        assertThat(leader.joinsOf(gtrid)).containsExactly(billing.id, stock.id);

        leader.joinsToLog(gtrid).forEach(this::apply);

        assertThat(ledger.joinsOf(gtrid)).containsExactly(billing.id, stock.id);
        assertThat(leader.joinsToLog(gtrid)).isEmpty();
    }

    @Test
    void retransmittedAdmissionRequestDoesNotCountAsRepeatedCall() {
        CallRequest.Admit request = stock.arrive(1);

        assertThat(ask(request)).isEqualTo(joined(1));
        assertThat(ask(request)).isEqualTo(joined(1));
        assertThat(ask(stock.arrive(1))).isEqualTo(new CallAnswer.Joined(leader.epoch(), 1, true));
    }

    @Test
    void wrongJoinKeyIsRefusedAndLeavesNoState() {
        assertThat(ask(new CallRequest.Admit(stock.id, 1, gtrid, key() + 1, startIndex, 1L, true)))
                .isEqualTo(new CallAnswer.Refused(new Result.NotApplicable()));
        assertThat(leader.isIdle()).isTrue();
    }

    @Test
    void instanceReleasesTransactionToAnotherInstanceOnlyIfIdleAndWithoutWrites() {
        stock.serve(1, false);
        stock.calls.arrive(gtrid);
        assertThat(otherStock.serve(2, true)).isEqualTo(new CallAnswer.OtherInstance(stock.id));
        assertThat(stock.calls.releaseIfUnused(gtrid)).isNull();

        ask(Objects.requireNonNull(stock.calls.leave(gtrid, false)));

        assertThat(otherStock.serve(2, true)).isEqualTo(joined(2));
        assertThat(stock.serve(3, false)).isEqualTo(new CallAnswer.OtherInstance(otherStock.id));
        assertThat(otherStock.calls.releaseIfUnused(gtrid)).isNull();
    }

    @Test
    void delayedReleaseDoesNotApplyToLaterCall() {
        stock.serve(1, false);
        CallRequest.Release delayed = Objects.requireNonNull(stock.calls.releaseIfUnused(gtrid));
        stock.serve(2, true);

        ask(delayed);

        assertThat(otherStock.serve(3, true)).isEqualTo(new CallAnswer.OtherInstance(stock.id));
    }

    @Test
    void callToAnotherInstanceOfCallingServiceIsNotAdmitted() {
        Service otherOrders = new Service(new JoinSecret(51, 5_200), "orders", true);

        assertThat(otherOrders.serve(1, false)).isEqualTo(new CallAnswer.OtherInstance(orders.id));
    }

    @Test
    void newLeaderDetectsRepeatedCallsAndOtherInstancesOnceAllServicesHaveReported() {
        stock.serve(1, true);
        elect();

        assertThat(otherStock.serve(1, true)).isEqualTo(new CallAnswer.NotYet());
        otherStock.report();
        stock.report();
        assertThat(leader.knowledgeOf(startIndex)).isEqualTo(Knowledge.AWAITS_REPORTS);
        billing.report();

        assertThat(otherStock.serve(2, true)).isEqualTo(new CallAnswer.OtherInstance(stock.id));
        assertThat(billing.serve(3, true)).isEqualTo(joined(2));
        assertThat(otherStock.serve(1, true)).isEqualTo(new CallAnswer.Joined(leader.epoch(), 3, true));
        assertThat(leader.joinsOf(gtrid)).containsExactly(stock.id, billing.id, otherStock.id);
    }

    @Test
    void largeReportIsSplitIntoPartsAndCompleteOnlyAfterLastPart() {
        int count = 2 * CallRequest.Report.ITEMS_MAX + 1;
        for (int call = 1; call <= count; call++) {
            stock.serve(call, true);
        }
        elect();
        otherStock.report();
        billing.report();

        for (CallRequest.Report part : stock.calls.report(leader.epoch())) {
            assertThat(leader.knowledgeOf(startIndex)).isEqualTo(Knowledge.AWAITS_REPORTS);
            ask(part);
        }

        for (int call = 1; call <= count; call++) {
            assertThat(stock.serve(call, true)).isEqualTo(new CallAnswer.Joined(leader.epoch(), 1, true));
        }
    }

    @Test
    void transactionBegunUnderNewLeaderNeedsNoReportsAndIsNotAdmittedByOldLeader() {
        AdmittedCalls deposed = leader;
        elect();
        begin(2);

        assertThat(deposed.answer(stock.arrive(1))).isEqualTo(new CallAnswer.NotYet());
        assertThat(stock.serve(1, true)).isEqualTo(joined(1));
    }

    @Test
    void anAdmissionOfADeposedLeaderIsIgnoredAfterTheReport() {
        CallRequest.Admit request = stock.arrive(1);
        CallAnswer.Joined late = (CallAnswer.Joined) ask(request);
        elect();
        stock.report();

        assertThat(stock.calls.accept(request, late)).isFalse();
    }

    @Test
    void serviceEndingWithoutReportClosesOlderTransactionsToCallsUnderAllLaterLeaders() {
        stock.serve(1, true);
        elect();
        apply(new Command.EndSession(stock.id, EndReason.CLOSED, 0));
        assertThat(leader.knowledgeOf(startIndex)).isEqualTo(Knowledge.LOST);

        elect();
        otherStock.report();
        billing.report();

        assertThat(otherStock.serve(1, true)).isEqualTo(new CallAnswer.Closed(AdmittedCalls.LOST_MESSAGE));
    }

    @Test
    void newLeaderNeedsNoReportFromServiceThatEndedEarlierOrHasWithdrawn() {
        apply(new Command.EndSession(otherStock.id, EndReason.CLOSED, 0));
        begin(2);
        stock.serve(1, true);
        elect();
        billing.send(new SessionCommand.DescribeService(2, false, List.of()));
        billing.send(new SessionCommand.DescribeService(1, true, List.of())); // a late copy
        apply(new Command.EndSession(billing.id, EndReason.CLOSED, 0));
        stock.report();

        assertThat(leader.knowledgeOf(startIndex)).isEqualTo(Knowledge.COMPLETE);
    }

    @Test
    void theLateJoinOfASessionThatHasEndedAbortsTheTransaction() {
        stock.serve(1, true);
        apply(new Command.EndSession(stock.id, EndReason.CLOSED, 0));
        apply(CallRequest.join(stock.id, gtrid, key() + 1));
        assertThat(ledger.outcome(gtrid)).isEqualTo(Outcome.PENDING);

        leader.joinsToLog(gtrid).forEach(this::apply);

        assertThat(ledger.outcome(gtrid)).isEqualTo(Outcome.ABORTED);
        assertThat(ledger.reason(gtrid)).isEqualTo(Reason.JOINED_SESSION_ENDED);
    }

    @Test
    void noCallIsAdmittedOnceTheDecisionIsProposed() {
        leader.close(gtrid);

        assertThat(stock.serve(1, true)).isInstanceOf(CallAnswer.Closed.class);
    }

    @Test
    void sessionCannotStopServingCallsUntilItsTransactionsComplete() {
        stock.serve(1, true);
        assertThat(stock.calls.close()).isFalse();

        stock.calls.completed(gtrid);

        assertThat(stock.calls.close()).isTrue();
        assertThat(stock.calls.arrive(gtrid)).isFalse();
    }

    private void begin(long sequence) {
        gtrid = new Gtrid(StoryNames.GROUP, StoryNames.INCARNATION, orders.id, sequence);
        startIndex = ledger.index();
    }

    private long key() {
        return OF_ORDERS.keyOf(gtrid);
    }

    private CallAnswer joined(int place) {
        return new CallAnswer.Joined(leader.epoch(), place, false);
    }

    private void elect() {
        ledger = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
        term++;
        apply(new Command.LeaderStarted());
        leader = new AdmittedCalls(new LedgerCallFacts(ledger));
    }

    private CallAnswer ask(CallRequest request) {
        CallRequest received = CallCodec.decodeRequest(CallCodec.encode(request));
        assertThat(received).isEqualTo(request);
        return CallCodec.decodeAnswer(CallCodec.encode(leader.answer(received)));
    }

    private Result apply(Command command) {
        return ledger.apply(ledger.index() + 1, term, new Entry(1_000, List.of(command)))
                .results()
                .get(0);
    }

    private final class Service {
        final SessionId id;
        final SessionCalls calls;

        Service(JoinSecret secret, String name, boolean servesCalls) {
            id = ((Result.SessionOpened) apply(secret.openSession(SessionKind.CLIENT, name, TTL_MS))).session();
            calls = new SessionCalls(id);
            send(new SessionCommand.DescribeService(1, servesCalls, List.of(name.hashCode())));
        }

        void send(SessionCommand command) {
            apply(new Command.FromSession(new RequestHeader(id, RequestHeader.IDEMPOTENT, 1, 1), command));
        }

        CallRequest.Admit arrive(long call) {
            assertThat(calls.arrive(gtrid)).isTrue();
            return calls.request(gtrid, key(), startIndex, call, true);
        }

        /** Serves a call if it is admitted, and returns the leader's answer. */
        CallAnswer serve(long call, boolean writes) {
            CallRequest.Admit request = arrive(call);
            CallAnswer answer = ask(request);
            boolean works = false;
            if (answer instanceof CallAnswer.Joined joined) {
                assertThat(calls.accept(request, joined)).isTrue();
                calls.beginWork(gtrid);
                works = !joined.repeat();
            }
            calls.leave(gtrid, works && writes);
            return answer;
        }

        void report() {
            calls.report(leader.epoch()).forEach(AdmittedCallsTest.this::ask);
        }
    }
}
