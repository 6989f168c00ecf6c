package io.nemcon.core.deadlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.deadlock.WaitNotice.Victim;
import io.nemcon.core.deadlock.WaitReport.Part;
import io.nemcon.core.deadlock.WaitReport.RowWait;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WaitGraphTest {

    private static final SessionId SHOP = new SessionId(1);
    private static final SessionId BILLING = new SessionId(2);
    private static final SessionId SERVICE = new SessionId(3);
    private static final Gtrid OLD = new Gtrid(new GroupId(7), 1, SHOP, 1);
    private static final Gtrid YOUNG = new Gtrid(new GroupId(7), 1, BILLING, 1);

    private final KnownSessions facts = new KnownSessions();
    private final WaitGraph graph = new WaitGraph(facts, 1);
    private long round;
    private long nowMs;

    private static LockHolder connection(long id) {
        return new LockHolder.Connection("server", id);
    }

    private static Part waiting(Gtrid gtrid, long holds, String database, long blocker, long wait) {
        return new Part(
                gtrid,
                gtrid.equals(OLD) ? 5_000 : 2_000,
                false,
                List.of(connection(holds)),
                List.of(new RowWait(wait, new ResourceName(database), 1_000, List.of(connection(blocker)))));
    }

    private static Part ending(Part part) {
        return new Part(part.gtrid(), part.ageMs(), true, part.holds(), part.waits());
    }

    /** Sends a report that was made after the process had heard of the latest round. */
    private WaitGraph.Effects report(SessionId session, Part... parts) {
        WaitReport report = new WaitReport(session, round, List.of(parts));
        WaitGraph.Effects effects = graph.onReport(WaitCodec.decodeReport(WaitCodec.encode(report)), nowMs);
        round = WaitCodec.decodeNotice(WaitCodec.encode(effects.answer())).round();
        return effects;
    }

    private List<Victim> reportThreeTimes(Part ofShop, Part ofBilling) {
        List<Victim> victims = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            victims.addAll(report(SHOP, ofShop).victims());
            victims.addAll(report(BILLING, ofBilling).victims());
        }
        return victims;
    }

    private static Part atPool(Gtrid gtrid, long wait, Gtrid... holders) {
        WaitReport.Wait pool = new WaitReport.PoolWait(wait, new ResourceName("stock"), List.of(holders));
        return new Part(gtrid, gtrid.equals(OLD) ? 5_000 : 2_000, false, List.of(), List.of(pool));
    }

    @Test
    void aWaitForAPoolIsADeadlockOnlyIfEveryHolderWaitsForEver() {
        Gtrid third = new Gtrid(new GroupId(7), 1, SERVICE, 1);
        Part ofShop = atPool(OLD, 1, YOUNG, third);
        Part ofBilling = atPool(YOUNG, 1, OLD);
        assertThat(reportThreeTimes(ofShop, ofBilling))
                .as("while one holder works")
                .isEmpty();

        List<Victim> victims = new ArrayList<>();
        for (int wait = 1; wait <= 5; wait++) {
            victims.addAll(report(SERVICE, atPool(third, wait, OLD)).victims());
            victims.addAll(report(SHOP, ofShop).victims());
            victims.addAll(report(BILLING, ofBilling).victims());
        }
        assertThat(victims)
                .as("while each report shows another wait of that holder")
                .isEmpty();

        victims.addAll(report(SERVICE, atPool(third, 5, OLD)).victims());
        victims.addAll(reportThreeTimes(ofShop, ofBilling));
        assertThat(victims).singleElement().extracting(Victim::why).asString().contains("connection pool of stock");
    }

    @Test
    void theYoungestOfACycleIsChosenOnceAndToldWhomItWaitedFor() {
        List<Victim> victims = reportThreeTimes(waiting(OLD, 1, "stock", 2, 1), waiting(YOUNG, 2, "orders", 1, 1));

        assertThat(victims)
                .containsExactly(new Victim(
                        YOUNG,
                        "it was chosen as the victim of a deadlock: it waits in database orders for tx " + OLD
                                + " of 's1', which waits in database stock for it; retry the transaction"));
        assertThat(report(BILLING, waiting(YOUNG, 2, "orders", 1, 1)).answer().victims())
                .isEqualTo(victims);
    }

    @Test
    void aReportFromBeforeTheSuspicionConfirmsNothing() {
        report(SHOP, waiting(OLD, 1, "stock", 2, 1));
        long before = round;
        assertThat(report(BILLING, waiting(YOUNG, 2, "orders", 1, 1)).notices())
                .containsOnlyKeys(SHOP, BILLING)
                .allSatisfy((session, notice) -> assertThat(notice.inCycle()).isTrue());
        report(BILLING, waiting(YOUNG, 2, "orders", 1, 1));

        WaitReport late = new WaitReport(SHOP, before, List.of(waiting(OLD, 1, "stock", 2, 1)));
        assertThat(graph.onReport(late, nowMs).victims()).isEmpty();
        assertThat(report(SHOP, waiting(OLD, 1, "stock", 2, 1)).victims()).hasSize(1);
    }

    @Test
    void waitsThatDidNotLastConfirmNothing() {
        for (int wait = 1; wait <= 5; wait++) {
            assertThat(report(SHOP, waiting(OLD, 1, "stock", 2, wait)).victims())
                    .isEmpty();
            assertThat(report(BILLING, waiting(YOUNG, 2, "orders", 1, wait)).victims())
                    .isEmpty();
        }
    }

    @Test
    void aPreparedTransactionIsSparedEvenIfItIsTheYoungest() {
        assertThat(reportThreeTimes(waiting(OLD, 1, "stock", 2, 1), ending(waiting(YOUNG, 2, "orders", 1, 1))))
                .extracting(Victim::gtrid)
                .containsExactly(OLD);
    }

    @Test
    void aCycleOfTransactionsThatAllPrepareIsLeftToTheirTimeouts() {
        assertThat(reportThreeTimes(ending(waiting(OLD, 1, "stock", 2, 1)), ending(waiting(YOUNG, 2, "orders", 1, 1))))
                .isEmpty();
    }

    @Test
    void theCallerOfAWaitingServiceIsAskedWhatItHolds() {
        facts.joined.put(OLD, SERVICE);
        Part inService = waiting(OLD, 3, "stock", 1, 1);
        Part inCaller = new Part(OLD, 5_000, false, List.of(connection(1)), List.of());

        assertThat(report(SERVICE, inService).notices().get(SHOP).wanted()).containsExactly(OLD);
        report(SHOP, inCaller);
        report(SERVICE, inService);
        WaitGraph.Effects effects = report(SHOP, inCaller);

        assertThat(effects.victims())
                .singleElement()
                .extracting(Victim::why)
                .asString()
                .contains("another branch of itself");
        assertThat(effects.notices()).containsOnlyKeys(SHOP, SERVICE);
    }

    @Test
    void aProcessCannotReportATransactionThatItHasNotJoined() {
        for (int i = 0; i < 3; i++) {
            assertThat(report(SERVICE, waiting(OLD, 1, "stock", 1, 1)).victims())
                    .isEmpty();
        }
        assertThat(graph.blocked(nowMs)).isEmpty();
    }

    @Test
    void operatorsSeeAWaitUntilItsReportIsTooOld() {
        report(SHOP, waiting(OLD, 1, "stock", 2, 1));
        report(BILLING, waiting(YOUNG, 2, "orders", 9, 1));

        assertThat(WaitCodec.decodeBlocked(WaitCodec.encode(graph.blocked(nowMs))))
                .extracting(BlockedTransaction::holder)
                .containsExactly(new LockHolder.Transaction(YOUNG), connection(9));
        nowMs += ReportedWaits.VALID_MS;
        assertThat(graph.blocked(nowMs)).isEmpty();
    }

    @Test
    void waitsInsideOneServerLeadToTheirEndsAndACycleThereLeadsNowhere() {
        ServerWaits server = new ServerWaits(
                "server",
                0,
                Map.of(
                        1L, List.of(connection(2)),
                        2L, List.of(connection(3)),
                        4L, List.of(connection(5)),
                        5L, List.of(connection(4))));

        assertThat(server.finalBlockersOf(1)).containsExactly(connection(3));
        assertThat(server.finalBlockersOf(3)).isEmpty();
        assertThat(server.finalBlockersOf(4)).isEmpty();
    }
}
