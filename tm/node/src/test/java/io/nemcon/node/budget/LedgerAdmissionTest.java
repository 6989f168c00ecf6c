package io.nemcon.node.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Growth;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerUsage;
import io.nemcon.core.ledger.StateKind;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a leader admits, with a real ledger and a log that the test commits. */
class LedgerAdmissionTest {

    private static final long BUDGET = 200_000;
    private static final GroupId GROUP = new GroupId(7);
    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final DecidedBranch BRANCH = new DecidedBranch(ORDERS, 1, Witness.NONE);

    private final Ledger ledger = new Ledger();
    private final StateBudget budget = new StateBudget(() -> 0);
    private final LedgerAdmission admission =
            new LedgerAdmission(budget, () -> 0, reading -> CompletableFuture.completedFuture(reading.apply(ledger)));
    private final List<Runnable> uncommitted = new ArrayList<>();

    private long number;
    private SessionId ads;
    private SessionId shop;

    @BeforeEach
    void formGroup() {
        budget.deriveFrom("tm2:7650", 4 * BUDGET);
        ask(new Command.FormGroup(GROUP, 1));
        ads = ((Result.SessionOpened) ask(opening(++number, SessionKind.CLIENT, "ads"))).session();
        shop = ((Result.SessionOpened) ask(opening(++number, SessionKind.CLIENT, "shop"))).session();
    }

    private CompletableFuture<Result> send(Command command) {
        return admission.admit(command, () -> {
            CompletableFuture<Result> result = new CompletableFuture<>();
            uncommitted.add(() -> result.complete(ledger.apply(ledger.index() + 1, 1, new Entry(0, List.of(command)))
                    .results()
                    .get(0)));
            return result;
        });
    }

    private void commit() {
        uncommitted.forEach(Runnable::run);
        uncommitted.clear();
    }

    private Result ask(Command command) {
        CompletableFuture<Result> result = send(command);
        commit();
        return result.getNow(null);
    }

    /** Sends commands until one is refused without a log entry, and returns the reason. */
    private String fill(LongFunction<Command> commands) {
        while (true) {
            long index = ledger.index();
            if (ask(commands.apply(++number)) instanceof Result.Refused refused) {
                assertThat(ledger.index()).isEqualTo(index);
                return refused.why();
            }
            assertThat(LedgerUsage.of(ledger).bytes()).isLessThan(2 * BUDGET);
        }
    }

    private void fillWholeBudget() {
        budget.treeMeasured(BUDGET);
    }

    private static Command opening(long key, SessionKind kind, String credential) {
        return new Command.OpenSession(key, 0, kind, "app", 10_000, credential);
    }

    private static Command request(SessionId session, SessionCommand body) {
        return new Command.FromSession(new RequestHeader(session, RequestHeader.IDEMPOTENT, 0, 0), body);
    }

    private static Command lock(SessionId session, long number) {
        List<LockWant> wants = List.of(LockWant.exclusive(new LockName("lock-" + number)));
        return new Command.FromSession(
                new RequestHeader(session, number, 0, 0), new LockCommand.Acquire(1, 0, wants, false, 0, ""));
    }

    private static Command register(SessionId session, long id, long number) {
        InstanceKey key = new InstanceKey(new ServiceName("stock"), "i" + id);
        Instance instance = new Instance(key, "h:80", 1, "", List.of(), Map.of(), Health.UP, Life.SESSION, 0);
        return request(session, new RegistryCommand.Register(instance, number));
    }

    private Gtrid gtrid(long sequence) {
        return new Gtrid(GROUP, 1, shop, sequence);
    }

    private Command decide(long sequence, Decision decision) {
        return request(shop, new SessionCommand.Decide(gtrid(sequence), decision, Reason.NONE, List.of(BRANCH)));
    }

    private Command incident(String branch) {
        return request(shop, new SessionCommand.OpenIncident(IncidentKind.FOREIGN_BRANCH, ORDERS, branch, "seen"));
    }

    @Test
    void aCredentialThatFillsItsShareIsRefusedWithCauseAndRemedyWhileAnotherGoesOn() {
        assertThat(fill(next -> lock(ads, next)))
                .contains("no room for more locks", "the credential 'ads'", "release the locks", "tm2:7650");

        assertThat(LedgerUsage.of(ledger).bytes()).isBetween(BUDGET * 7 / 10, BUDGET * 8 / 10);
        assertThat(ask(lock(shop, ++number))).isInstanceOf(Result.LockGranted.class);
        assertThat(budget.status().largestOwner()).isEqualTo("the credential 'ads'");
        assertThat(budget.status().refusing()).isTrue();
    }

    @Test
    void aRefusalNamesTheRemedyForTheRefusedKindOfStateToo() {
        fill(next -> lock(ads, next));

        assertThat(budget.reserveOrRefuse(new Growth(StateKind.TREE, "the ZooKeeper port", BUDGET / 4)))
                .contains("release the locks", "delete the ZooKeeper nodes");
    }

    @Test
    void twoCredentialsThatFillTheirSharesLeaveRoomForAThird() {
        fill(next -> lock(ads, next));
        fill(next -> lock(shop, next));

        SessionId mail = ((Result.SessionOpened) ask(opening(++number, SessionKind.CLIENT, "mail"))).session();
        assertThat(ask(lock(mail, ++number))).isInstanceOf(Result.LockGranted.class);
    }

    @Test
    void releaseFreesBudgetButRetransmittedRefusedRequestTakesNoLock() {
        fill(next -> lock(ads, next));
        long refused = number;

        assertThat(ask(request(ads, new LockCommand.Release(List.of(refused - 1, refused - 2)))))
                .isEqualTo(new Result.Done());

        assertThat(ask(lock(ads, refused))).isInstanceOf(Result.Refused.class);
        assertThat(ask(lock(ads, ++number))).isInstanceOf(Result.LockGranted.class);
    }

    @Test
    void requestsThatAreNotAppliedYetCountTowardsTheBudget() {
        for (int i = 0; i < 1_000; i++) {
            send(lock(ads, ++number));
        }
        commit();

        assertThat(LedgerUsage.of(ledger).bytes()).isBetween(BUDGET / 2, BUDGET * 11 / 10);
        assertThat(budget.refusals()).isPositive();
    }

    @Test
    void retryOfAppliedOrInFlightRequestGetsOriginalResultDespiteFullBudget() {
        List<Command> applied = List.of(
                lock(ads, 10),
                register(ads, 1, 1),
                decide(1, Decision.COMMIT),
                incident("b"),
                opening(11, SessionKind.CLIENT, "ads"),
                request(ads, new SessionCommand.Join(gtrid(2))));
        List<Result> answers = applied.stream().map(this::ask).toList();
        CompletableFuture<Result> first = send(lock(ads, 12));
        budget.deriveFrom("tm2:7650", 1);

        CompletableFuture<Result> copy = send(lock(ads, 12));
        commit();

        assertThat(copy.getNow(null)).isInstanceOf(Result.LockGranted.class).isEqualTo(first.getNow(null));
        assertThat(applied.stream().map(this::ask)).isEqualTo(answers).noneMatch(Result.Refused.class::isInstance);
    }

    @Test
    void anInstanceThatIsRegisteredCanRegisterAgainWhenNewOnesAreRefused() {
        assertThat(fill(next -> register(ads, next, next))).contains("no room for more service instances");

        assertThat(ask(register(ads, number - 1, ++number))).isEqualTo(new Result.Done());
    }

    @Test
    void sessionsCommitsAndIncidentsGoOnWhenOthersHaveUsedUpTheWholeBudget() {
        fillWholeBudget();

        assertThat(ask(lock(shop, ++number))).isInstanceOf(Result.Refused.class);
        assertThat(ask(opening(++number, SessionKind.CLIENT, "shop"))).isInstanceOf(Result.SessionOpened.class);
        assertThat(ask(incident("b"))).isInstanceOf(Result.IncidentOpened.class);
        for (int i = 0; i < 1_000; i++) {
            assertThat(ask(decide(++number, Decision.COMMIT)))
                    .isEqualTo(new Result.Decided(Outcome.COMMITTED, Reason.NONE));
            ask(request(shop, new SessionCommand.Finished(List.of(new FinishedBranch(BRANCH.id(gtrid(number)))))));
        }
    }

    @Test
    void whenUnfinishedTransactionsHaveFilledTheirReserveCommitsAreRefusedButRollbacksAreNot() {
        fillWholeBudget();

        assertThat(fill(next -> decide(next, Decision.COMMIT))).contains("no room for more unfinished transactions");

        assertThat(ledger.unfinished()).isGreaterThan(10);
        assertThat(ask(decide(number, Decision.ABORT))).isEqualTo(new Result.Decided(Outcome.ABORTED, Reason.NONE));
    }

    @Test
    void anAgentGetsASessionAndRegistersWhenApplicationsGetNone() {
        assertThat(fill(next -> opening(next, SessionKind.CLIENT, "ads"))).contains("no room for more sessions");

        SessionId agent = ((Result.SessionOpened) ask(opening(++number, SessionKind.AGENT, "ads"))).session();
        assertThat(ask(request(agent, new SessionCommand.RegisterAgent(ORDERS, 1))))
                .isEqualTo(new Result.AgentRegistered(true));
    }

    @Test
    void anIncidentAboutAWholeResourceIsOpenedWhenThoseAboutBranchesAreRefused() {
        assertThat(fill(next -> incident("branch-" + next))).contains("no room for more incidents");

        assertThat(ask(incident(""))).isInstanceOf(Result.IncidentOpened.class);
    }

    @Test
    void theUsedRatioIsThatOfTheFullestShare() {
        budget.treeMeasured(BUDGET * 6 / 10);

        assertThat(budget.status().usedRatio()).isBetween(0.8, 0.82);
        assertThat(budget.reserveOrRefuse(new Growth(StateKind.TREE, "the ZooKeeper port", BUDGET / 5)))
                .contains("delete the ZooKeeper nodes");
    }
}
