package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.recovery.Listed;
import io.nemcon.node.host.Host;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The database {@code orders} has no decision row for another ledger's branch in {@code stock}. */
class EvidenceLookupTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");
    private static final BranchId BRANCH = BranchId.of(new Gtrid(new GroupId(7), 1, new SessionId(1), 1), STOCK, 1)
            .decidedElsewhere();

    private final AtomicLong nanos = new AtomicLong();
    private final Host host = mock(Host.class);
    private final RecoverableResource orders = mock(RecoverableResource.class);
    private final ForeignBranches branches = new ForeignBranches(host);

    @BeforeEach
    void registerOrders() throws ResourceUnreachableException {
        DecisionRecords records = mock(DecisionRecords.class);
        when(records.ask(any(), anyBoolean()))
                .thenAnswer(call -> call.<Boolean>getArgument(1)
                        ? new DecisionRecords.NotCommitted()
                        : new DecisionRecords.Unknown("no row"));
        when(host.nanoTime()).thenAnswer(call -> nanos.get());
        when(orders.name()).thenReturn(ORDERS);
        when(orders.decisions()).thenReturn(records);
        branches.register(ORDERS, () -> {});
    }

    private Decision outcome(DeciderTag decider, long ageMs, boolean restored) {
        branches.add(BRANCH, new Listed(BRANCH, BRANCH.toString(), ageMs, false, decider));
        new EvidenceLookup(host, orders, branches).answerQuestions(restored);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        return branches.evidence(BRANCH).outcome();
    }

    @Test
    void theLastResourceThatAYoungBranchNamesProvesItsRollback() {
        assertThat(outcome(DeciderTag.of(ORDERS), 5_000, false)).isEqualTo(Decision.ABORT);
    }

    @Test
    void aRowThatMayHaveBeenDeletedProvesNothing() {
        assertThat(outcome(DeciderTag.of(ORDERS), DecisionRecords.KEPT_MS, false))
                .isNull();
    }

    @Test
    void aRestoredDatabaseProvesNothing() {
        assertThat(outcome(DeciderTag.of(ORDERS), 5_000, true)).isNull();
    }

    @Test
    void aDatabaseThatTheBranchDoesNotNameProvesNothing() {
        assertThat(outcome(DeciderTag.UNKNOWN, 5_000, false)).isNull();
    }

    @Test
    void noRollbackIsProvedWhileAnotherDatabaseHasNotAnswered() {
        branches.register(new ResourceName("billing"), () -> {});

        assertThat(outcome(DeciderTag.of(ORDERS), 5_000, false)).isNull();
    }

    @Test
    void aCommitMarkerCountsMoreThanAMissingRow() throws ResourceUnreachableException {
        when(orders.hasCommittedAny(any())).thenReturn(true);

        assertThat(outcome(DeciderTag.of(ORDERS), 5_000, false)).isEqualTo(Decision.COMMIT);
    }

    @Test
    void theReportWaitsForDatabasesThatAStartingApplicationMayStillRegister() {
        branches.add(BRANCH, new Listed(BRANCH, BRANCH.toString(), 5_000));
        new EvidenceLookup(host, orders, branches).answerQuestions(false);

        assertThat(branches.evidence(BRANCH)).isNull();
    }
}
