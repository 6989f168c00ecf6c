package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.InstanceFilter;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.TransactionView;
import io.nemcon.core.calls.CallCodec;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.ledger.Ownership;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import io.nemcon.wire.WireSecurity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One team's application tries to act on what belongs to another team. */
class ApplicationLimitsTest {

    private static final String DENIED = "permission denied";
    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");
    private static final ResourceName INVOICES = new ResourceName("invoices");

    @TempDir
    static Path folder;

    @AutoClose
    private static SharedNode node;

    private Client shop;
    private Client billing;

    /** A session of a credential. */
    private static final class Client {
        final String name;
        final SessionId session;
        long requests;

        Client(String name) throws InterruptedException {
            this.name = name;
            this.session = node.openSession(name);
        }

        Gtrid tx(long sequence) throws InterruptedException {
            return node.gtrid(session, sequence);
        }

        Result send(SessionCommand body) throws InterruptedException {
            return node.propose(name, new Command.FromSession(new RequestHeader(session, ++requests, 1, 1), body));
        }

        void end() throws InterruptedException {
            assertThat(node.propose(name, new Command.EndSession(session, EndReason.CLOSED, 0)))
                    .isEqualTo(new Result.Done());
        }
    }

    @BeforeAll
    static void start() throws Exception {
        node = new SharedNode(
                folder,
                "shop.role=application",
                "shop.resources=orders,stock",
                "shop.locks=shop/*",
                "shop.services=shop",
                "billing.role=application",
                "billing.resources=invoices",
                "billing.locks=billing/*",
                "billing.services=billing-*",
                "shipping.role=application",
                "shipping.resources=stock",
                "shipping.joins=shop",
                "agent.role=application",
                "agent.resources=orders");
    }

    @BeforeEach
    void openSessions() throws Exception {
        shop = new Client("shop");
        billing = new Client("billing");
    }

    private static List<DecidedBranch> branchesIn(ResourceName... resources) {
        return IntStream.range(0, resources.length)
                .mapToObj(i -> new DecidedBranch(resources[i], i, new Witness("7")))
                .toList();
    }

    private static SessionCommand commit(Gtrid gtrid, ResourceName... resources) {
        return new SessionCommand.Decide(gtrid, Decision.COMMIT, Reason.NONE, branchesIn(resources));
    }

    private static SessionCommand abort(Gtrid gtrid, ResourceName... resources) {
        return new SessionCommand.Decide(gtrid, Decision.ABORT, Reason.APPLICATION, branchesIn(resources));
    }

    private static LockCommand.Acquire acquire(String lock) {
        return new LockCommand.Acquire(1, 0, List.of(LockWant.exclusive(new LockName(lock))), false, 0, "");
    }

    private static Instance instanceOf(String service) {
        return new Instance(
                new InstanceKey(new ServiceName(service), "a"),
                "a:1",
                100,
                "",
                List.of(),
                Map.of(),
                Health.values()[0],
                Life.SESSION,
                0);
    }

    private static Outcome outcomeOf(Gtrid gtrid) throws InterruptedException {
        return node.query(new Query.Outcomes(List.of(gtrid)), Answer.Outcomes.class)
                .outcomes()
                .get(0)
                .outcome();
    }

    private static boolean isUnfinishedIn(ResourceName resource, Gtrid gtrid) throws InterruptedException {
        return node.query(new Query.Unfinished(resource), Answer.Unfinished.class)
                .toString()
                .contains(gtrid.toString());
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(ApplicationLimitsTest::recordsOf)
                : Stream.of(type);
    }

    /** A new request of sessions fails here until it is in one of the two lists. */
    @Test
    void everyRequestAboutAnotherTeamIsDeniedAndIsAllowedToThatTeam() throws Exception {
        Gtrid gtrid = shop.tx(1);
        InstanceKey instance = instanceOf("shop").key();
        List<SessionCommand> aboutTheShop = List.of(
                new SessionCommand.Join(gtrid),
                new SessionCommand.RegisterAgent(ORDERS, 1),
                new SessionCommand.Scanned(ORDERS, 1),
                new SessionCommand.UnregisterAgent(ORDERS, 2),
                new SessionCommand.OpenIncident(IncidentKind.FORGOTTEN_BRANCH, ORDERS, "", "a test"),
                new SessionCommand.Recognize(ORDERS, "a database", ""),
                new DeciderCommand.DecidesIn(List.of(ORDERS)),
                new DeciderCommand.Admitted(ORDERS, 1, 1),
                new DeciderCommand.Reached(ORDERS, 1, 1),
                new DeciderCommand.Moved(ORDERS, "a copy", 1),
                new DeciderCommand.Counted(ORDERS, new Counter(new SessionId(1), 1, 1, 1, 1, 1), true, List.of()),
                new DeciderCommand.ServerFound(ORDERS, "a server", 0, DeciderCommand.ServerFound.Kind.CLAIM),
                new DeciderCommand.Unreported(ORDERS, shop.session, List.of()),
                new DeciderCommand.Settle(ORDERS, List.of(gtrid)),
                new DeciderCommand.KeepsLocks(List.of(ORDERS)),
                new DeciderCommand.LookedThrough(ORDERS, List.of(gtrid)),
                new DeciderCommand.UsedDatabases(List.of(gtrid), List.of(ORDERS)),
                acquire("shop/a"),
                acquire("election/shop/leader"),
                acquire("election/outbox/orders"),
                acquire("election/outbox/orders/mailer"),
                acquire("nemcon-call/" + gtrid + "/1-ab"),
                new LockCommand.AcquireJoined(gtrid, acquire("shop/b")),
                new LockCommand.AskBack(new LockName("shop/a")),
                new LockCommand.Announce(gtrid, List.of(), List.of()),
                new RegistryCommand.Register(instanceOf("shop"), 1),
                new RegistryCommand.SetHealth(instance, Health.values()[0], 2),
                new RegistryCommand.Renew(instance, 3),
                new RegistryCommand.Deregister(instance, 4),
                abort(shop.tx(2)),
                new DeciderCommand.Settled(INVOICES, List.of(shop.tx(3)), List.of()),
                new DeciderCommand.Committed(
                        List.of(new DeciderCommand.CommittedThere(shop.tx(4), List.of())), List.of()));
        List<Class<?>> neverDenied = List.of(
                SessionCommand.Finished.class,
                SessionCommand.DescribeService.class,
                DeciderCommand.DecidesNoMore.class,
                LockCommand.Release.class,
                LockCommand.Reserve.class);
        assertThat(Stream.concat(aboutTheShop.stream().map(SessionCommand::getClass), neverDenied.stream())
                        .distinct()
                        .toList())
                .containsExactlyInAnyOrderElementsOf(
                        recordsOf(SessionCommand.class).toList());

        for (SessionCommand command : aboutTheShop) {
            assertThat(billing.send(command).toString()).as("%s", command).contains(DENIED, "'billing'");
            if (!(command instanceof DeciderCommand.Settled)) {
                assertThat(shop.send(command).toString()).as("%s", command).doesNotContain(DENIED);
            }
        }
        assertThat(outcomeOf(shop.tx(3))).isEqualTo(Outcome.PENDING);
    }

    @Test
    void anApplicationCannotUseRenewOrEndTheSessionOfAnother() throws Exception {
        Command.FromSession asTheShop =
                new Command.FromSession(new RequestHeader(shop.session, 0, 1, 100), commit(shop.tx(1), INVOICES));
        byte[] vote = new JoinedVote(shop.session, billing.tx(1), Vote.NO, List.of(), "no").toBytes();
        int ledger = LedgerProtocol.SERVICE;

        assertThat(node.propose("billing", asTheShop).toString()).contains(DENIED);
        assertThat(node.propose("billing", new Command.EndSession(shop.session, EndReason.CLOSED, 0))
                        .toString())
                .contains(DENIED);
        assertThat(node.failureOf(
                        "billing", ledger, LedgerProtocol.HEARTBEAT, LedgerProtocol.encodeSession(shop.session)))
                .contains(DENIED);
        assertThat(node.failureOf("billing", ledger, LedgerProtocol.VOTE, vote)).contains(DENIED);
        assertThat(node.call(
                                "billing",
                                ledger,
                                LedgerProtocol.COMMIT_JOINED,
                                LedgerProtocol.encodeCommitJoined(asTheShop, 1_000, 0))
                        .join())
                .asString(StandardCharsets.ISO_8859_1)
                .contains(DENIED);

        assertThat(outcomeOf(shop.tx(1))).isEqualTo(Outcome.PENDING);
        assertThat(node.failureOf("shop", ledger, LedgerProtocol.HEARTBEAT, LedgerProtocol.encodeSession(shop.session)))
                .isEmpty();
    }

    @Test
    void anApplicationCannotAskAboutTheCallsOfAnotherOrReportAJoinThatIsNotAllowed() throws Exception {
        Gtrid gtrid = shop.tx(1);
        CallRequest.Admitted admitted = new CallRequest.Admitted(gtrid, 1, 1, 0, 0, List.of());

        for (CallRequest request : List.of(
                new CallRequest.Admit(billing.session, 1, gtrid, 1, 1, null, false),
                new CallRequest.Report(billing.session, 1, List.of(admitted), true),
                new CallRequest.Report(shop.session, 1, List.of(), true),
                new CallRequest.Release(shop.session, gtrid, 1))) {
            assertThat(node.failureOf(
                            "billing", LedgerProtocol.SERVICE, LedgerProtocol.CALLS, CallCodec.encode(request)))
                    .as("%s", request)
                    .contains(DENIED);
        }
    }

    @Test
    void anApplicationCannotOpenASessionInTheNameOfAnother() throws Exception {
        Command.OpenSession own = new JoinSecret(0, 0).openSession(SessionKind.CLIENT, "forged", 600_000);
        Command open =
                new Command.OpenSession(own.keyHigh(), own.keyLow(), own.kind(), own.name(), own.ttlMs(), "shop");
        SessionId session = ((Result.SessionOpened) node.propose("billing", open)).session();

        assertThat(node.propose("shop", new Command.EndSession(session, EndReason.CLOSED, 0))
                        .toString())
                .contains(DENIED);
    }

    @Test
    void aRequestForASessionThatMayStillBeOpenedIsNotLogged() throws Exception {
        SessionId future = new SessionId(billing.session.index() + 1_000_000_000L);

        assertThat(node.propose("billing", new Command.EndSession(future, EndReason.CLOSED, 0))
                        .toString())
                .contains("does not know session");
    }

    @Test
    void aCommitInAnotherTeamsResourceIsDeniedAndItsAbortGoesThroughWithoutThatBranch() throws Exception {
        Gtrid gtrid = billing.tx(1);

        assertThat(billing.send(commit(gtrid, INVOICES, ORDERS)).toString())
                .contains(DENIED, "'orders'", "billing.resources");
        assertThat(billing.send(abort(gtrid, INVOICES, ORDERS)))
                .isEqualTo(new Result.Decided(Outcome.ABORTED, Reason.APPLICATION));

        assertThat(isUnfinishedIn(INVOICES, gtrid)).isTrue();
        assertThat(isUnfinishedIn(ORDERS, gtrid)).isFalse();
    }

    @Test
    void anAgentFinishesOnlyTheBranchesInItsOwnResources() throws Exception {
        Gtrid gtrid = shop.tx(1);
        Client agent = new Client("agent");
        agent.send(new SessionCommand.RegisterAgent(ORDERS, 1));
        shop.send(commit(gtrid, ORDERS, STOCK));

        agent.send(new SessionCommand.Finished(branchesIn(ORDERS, STOCK).stream()
                .map(branch -> new FinishedBranch(branch.id(gtrid)))
                .toList()));

        assertThat(isUnfinishedIn(ORDERS, gtrid)).isFalse();
        assertThat(isUnfinishedIn(STOCK, gtrid)).isTrue();
    }

    @Test
    void onlyAnAgentOfTheLastResourceIsBelievedThatItHasCommitted() throws Exception {
        Gtrid gtrid = shop.tx(1);
        shop.send(new DeciderCommand.DecidesIn(List.of(ORDERS)));
        shop.end();

        Result wronglyTagged =
                billing.send(new DeciderCommand.Settle(INVOICES, List.of(gtrid), List.of(DeciderTag.GROUP)));
        assertThat(wronglyTagged)
                .as("orders is asked all the same")
                .isEqualTo(new Result.Outcomes(List.of(Outcome.PENDING)));
        assertThat(billing.send(new DeciderCommand.Settled(INVOICES, List.of(gtrid), List.of()))
                        .toString())
                .contains(DENIED);

        assertThat(new Client("agent").send(new DeciderCommand.Settled(ORDERS, List.of(gtrid), List.of())))
                .isEqualTo(new Result.Done());
        assertThat(outcomeOf(gtrid)).isEqualTo(Outcome.COMMITTED);
    }

    @Test
    void anApplicationCannotMakeAnotherTeamsDatabaseLookRestored() throws Exception {
        shop.send(new SessionCommand.RegisterAgent(STOCK, 1));
        List<DecidedBranch> farAhead = List.of(new DecidedBranch(STOCK, 0, new Witness("999999")));

        billing.send(new DeciderCommand.Committed(List.of(), farAhead));
        billing.send(new DeciderCommand.Unreported(INVOICES, shop.session, farAhead));

        assertThat(node.query(new Query.Standing(STOCK), Answer.Standing.class).mark())
                .isLessThan(999_999);
    }

    @Test
    void aServiceJoinsTheTransactionsOfTheCredentialsInItsListAndMayThenAbortThem() throws Exception {
        Client shipping = new Client("shipping");

        assertThat(shipping.send(node.join(billing.tx(1))).toString()).contains(DENIED, "shipping.joins");
        assertThat(shipping.send(abort(shop.tx(1))).toString()).contains(DENIED);
        assertThat(shipping.send(node.join(shop.tx(1)))).isEqualTo(new Result.Joined(1));
        assertThat(shipping.send(abort(shop.tx(1))).toString()).contains("ABORTED");
    }

    @Test
    void anApplicationLooksUpATransactionAndAServiceWithoutThePartsForReaders() throws Exception {
        shop.send(abort(shop.tx(1)));
        shop.send(new RegistryCommand.Register(instanceOf("shop"), 1));
        WireSecurity security = new WireSecurity(null, null, null, false, SharedNode.secretOf("shop"), null, null);

        try (GroupClient client = new GroupClient(List.of(node.config().address()), security, SharedNode.TIMEOUT)) {
            assertThat(TransactionView.ask(client, shop.tx(1).toString()).events())
                    .isEmpty();
            assertThat(Listings.instances(client, new ServiceName("shop"), InstanceFilter.ALL, "", 10)
                            .details())
                    .isEmpty();
            assertThatThrownBy(client::rowWaits).hasMessageContaining(DENIED);
            assertThatThrownBy(client::aliases).hasMessageContaining(DENIED);
            assertThatThrownBy(client::outboxProblems).hasMessageContaining(DENIED);
            assertThatThrownBy(() -> client.history(ORDERS)).hasMessageContaining(DENIED);
            assertThatThrownBy(() -> Listings.awaitedLocks(client, "", "", 10)).hasMessageContaining(DENIED);
        }
    }

    @Test
    void aTransactionCannotKeepAnotherTeamsLockByItsToken() throws Exception {
        long token = ((Result.LockGranted) shop.send(acquire("shop/token"))).token();

        Result result = billing.send(new SessionCommand.Decide(
                billing.tx(1), Decision.COMMIT, Reason.NONE, branchesIn(INVOICES), List.of(), List.of(token)));

        assertThat(result.toString()).contains(DENIED, "shop/token");
    }

    @Test
    void anApplicationIsNotAdmittedToAnotherTeamsResourceAndCannotReportOnIt() throws Exception {
        byte[] report = new AgentReport(ORDERS, 0, 0, 0, 0, null, 0, 0, 0, List.of()).toBytes();
        byte[] admission = QueryCodec.encode(new Query.Standing(ORDERS));

        assertThat(node.failureOf("billing", LedgerProtocol.SERVICE, LedgerProtocol.REPORT, report))
                .contains(DENIED);
        assertThat(node.failureOf("billing", LedgerProtocol.SERVICE, LedgerProtocol.QUERY, admission))
                .contains(DENIED);
        byte[] outbox = new OutboxProblem(ORDERS, "", true, 0, "refused").toBytes();
        assertThat(node.failureOf("billing", LedgerProtocol.SERVICE, LedgerProtocol.REPORT_OUTBOX, outbox))
                .contains(DENIED);
        assertThat(node.failureOf("shop", LedgerProtocol.SERVICE, LedgerProtocol.REPORT_OUTBOX, outbox))
                .isEmpty();
        assertThat(node.failureOf("shop", LedgerProtocol.SERVICE, LedgerProtocol.REPORT, report))
                .isEmpty();
    }

    @Test
    void aSnapshotKeepsTheCredentialsOfSessions() {
        Ledger restored = node.server()
                .ledgerNode()
                .look(ledger -> LedgerSnapshot.read(LedgerSnapshot.write(ledger)))
                .join();

        assertThat(new Ownership(restored).credentialOf(shop.session)).isEqualTo("shop");
    }
}
