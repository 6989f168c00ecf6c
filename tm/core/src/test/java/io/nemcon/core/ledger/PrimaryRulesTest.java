package io.nemcon.core.ledger;

import static io.nemcon.core.protocol.DeciderCommand.ServerFound.Kind.BY_AGENT;
import static io.nemcon.core.protocol.DeciderCommand.ServerFound.Kind.CLAIM;
import static io.nemcon.core.protocol.DeciderCommand.ServerFound.Kind.CLAIM_AFTER_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Duty;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Role;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderCommand.ServerFound;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand.BindResource;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which server a resource is bound to. After each command the ledger is replaced by one read from its snapshot. */
class PrimaryRulesTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final String FIRST = "db1, started on Monday";
    private static final String SECOND = "db2, started on Friday";

    private Ledger ledger = new Ledger();
    private long nowMs = 1_000;
    private SessionId production;
    private SessionId newcomer;

    @BeforeEach
    void bindToTheFirstServer() {
        apply(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION));
        apply(new Command.RaiseVersion(LedgerVersions.WITH_PRIMARIES));
        production = open("production", SessionKind.CLIENT);
        newcomer = open("newcomer", SessionKind.CLIENT);
        register(production, ORDERS);
        found(production, FIRST, CLAIM);
        found(production, "", BY_AGENT);
    }

    @Test
    void copyStaysRefusedAfterAgentOfPrimaryHasUnregistered() {
        refuseSecond();
        request(
                production,
                new SessionCommand.UnregisterAgent(ORDERS, SessionCommand.RegisterAgent.HOLDS_BRANCHES + 1));
        nowMs += 60_000;

        found(newcomer, SECOND, CLAIM);
        found(newcomer, SECOND, CLAIM_AFTER_TIMEOUT);

        assertThat(servers().primaryId()).isEqualTo(FIRST);
        assertThat(servers().isRefused(SECOND)).isTrue();
        assertThat(openIncidents()).isEmpty();
    }

    @Test
    void aServerTakesOverOnceNoAgentFindsThePrimary() {
        found(newcomer, SECOND, CLAIM);
        found(newcomer, SECOND, CLAIM);
        assertThat(servers().primaryId()).isEqualTo(FIRST);
        assertThat(servers().duty()).isEqualTo(Duty.LOOK);

        found(production, "", BY_AGENT);
        found(newcomer, SECOND, CLAIM);

        assertThat(servers().primaryId()).isEqualTo(SECOND);
    }

    @Test
    void agentReportFromBeforeCandidateAppearedIsIgnored() {
        long before = servers().version();
        found(newcomer, SECOND, CLAIM);

        assertThat(request(production, new ServerFound(ORDERS, FIRST, before, BY_AGENT)))
                .isEqualTo(new Result.NotApplicable());
        assertThat(servers().inRole(Role.CANDIDATE)).isPresent();
    }

    @Test
    void oldReportsAboutACandidateAreNotUsed() {
        found(newcomer, SECOND, CLAIM);
        found(production, FIRST, BY_AGENT);
        nowMs += 60_000;

        found(newcomer, SECOND, CLAIM);

        assertThat(servers().isRefused(SECOND)).isFalse();
        assertThat(servers().duty()).isEqualTo(Duty.LOOK);
    }

    @Test
    void reportsOfUnresponsiveAgentAreRefusedUntilItLearnsOfPrimaryChange() {
        SessionCommand answer = new DeciderCommand.Settled(ORDERS, List.of(), List.of());
        replaceWhileProductionIsSilent();

        assertThat(request(production, answer)).isInstanceOf(Result.Refused.class);
        assertThat(request(production, new SessionCommand.Scanned(ORDERS, ledger.index())))
                .isInstanceOf(Result.Refused.class);
        assertThat(request(newcomer, answer)).as("no agent").isInstanceOf(Result.Refused.class);
        assertThat(((Answer.Agents) ledger.answer(new Query.Agents(production, List.of(ORDERS)))).agents())
                .as("its poll makes it register, if it has missed the notification")
                .noneMatch(Answer.AgentState::registered);

        found(production, "", BY_AGENT);
        assertThat(request(production, answer)).isEqualTo(new Result.Done());
    }

    @Test
    void formerPrimaryAcceptingWritesAlongsideCurrentPrimarySuspendsResource() {
        replaceWhileProductionIsSilent();
        register(newcomer, ORDERS);

        found(production, FIRST, CLAIM);
        found(newcomer, SECOND, BY_AGENT);
        found(production, FIRST, CLAIM);

        assertThat(servers().isRefused(FIRST)).isTrue();
        assertThat(openIncidents())
                .singleElement()
                .satisfies(incident -> assertThat(incident.evidence()).contains(FIRST, SECOND, "resource bind"));
    }

    @Test
    void aSwitchoverBackNeedsNoOperator() {
        replaceWhileProductionIsSilent();

        found(production, FIRST, CLAIM);
        found(production, FIRST, BY_AGENT);
        found(production, FIRST, CLAIM);

        assertThat(servers().primaryId()).isEqualTo(FIRST);
        assertThat(openIncidents()).isEmpty();
    }

    @Test
    void anOperatorChoosesARefusedServerOrAdmitsAll() {
        refuseSecond();
        long refused = servers().inRole(Role.REFUSED).orElseThrow().number();

        assertThat(bind(refused + 100)).isInstanceOf(Result.Refused.class);
        bind(BindResource.ANY);
        assertThat(servers().bindable()).isFalse();

        bind(refused);
        assertThat(servers().bindable()).isTrue();
        assertThat(servers().primaryId()).isEqualTo(SECOND);
        assertThat(servers().isRefused(FIRST)).isTrue();
        assertThat(servers().duty()).isEqualTo(Duty.CATCH_UP);
    }

    @Test
    void onlyTheLatestFormerPrimariesAreKept() {
        for (int start = 0; start < 20; start++) {
            found(newcomer, "start " + start, CLAIM);
            found(newcomer, "start " + start, CLAIM_AFTER_TIMEOUT);
        }

        assertThat(servers().servers()).hasSize(Limits.FORMER_SERVERS_MAX + 1);
        assertThat(servers().primaryId()).isEqualTo("start 19");
    }

    @Test
    void agentsOtherNameForSameDatabaseIsReportedAsAliasButCloneIsNot() {
        SessionId agent = open("agent", SessionKind.AGENT);
        request(production, new SessionCommand.Recognize(ORDERS, "MySQL at db1?user=shop, number 7", ""));
        Map.of("order", FIRST, "clone", SECOND).forEach((text, server) -> {
            ResourceName name = new ResourceName(text);
            register(agent, name);
            request(agent, new SessionCommand.Recognize(name, "MySQL at db1?user=agent, number 7", ""));
            request(agent, new ServerFound(name, server, 0, CLAIM));
        });
        assertThat(aliases()).containsExactly(new PrimaryAnswer.Alias(new ResourceName("order"), ORDERS));

        register(agent, ORDERS);
        assertThat(aliases()).isEmpty();
    }

    @Test
    void primaryCommandsAreRefusedWhileGroupHasOlderNodes() {
        Command report = new Command.FromSession(
                new RequestHeader(production, RequestHeader.IDEMPOTENT, 1, 1),
                new ServerFound(ORDERS, FIRST, 0, CLAIM));
        Command bind = new Command.FromOperator("ann", "moved", new BindResource(ORDERS, 1));

        assertThat(List.of(report, bind))
                .allSatisfy(command -> assertThat(LedgerVersions.OURS.refusalOf(command, 13, Map.of("tm2", 13)))
                        .contains("needs version 14"));
    }

    private void refuseSecond() {
        found(newcomer, SECOND, CLAIM);
        found(production, FIRST, BY_AGENT);
        found(newcomer, SECOND, CLAIM);
    }

    private void replaceWhileProductionIsSilent() {
        found(newcomer, SECOND, CLAIM);
        found(newcomer, SECOND, CLAIM_AFTER_TIMEOUT);
    }

    private List<PrimaryAnswer.Alias> aliases() {
        return ((PrimaryAnswer.Aliases) ledger.answer(new DeciderQuery.Aliases())).aliases();
    }

    private PrimaryAnswer.Servers servers() {
        return (PrimaryAnswer.Servers) ledger.answer(new DeciderQuery.Servers(ORDERS, production));
    }

    private List<Answer.IncidentInfo> openIncidents() {
        return ((Answer.Incidents) ledger.answer(Query.Incidents.open())).incidents();
    }

    private void found(SessionId sender, String server, ServerFound.Kind kind) {
        assertThat(request(sender, new ServerFound(ORDERS, server, servers().version(), kind)))
                .isEqualTo(new Result.Done());
    }

    private Result bind(long server) {
        return apply(new Command.FromOperator("ann", "moved", new BindResource(ORDERS, server)));
    }

    private void register(SessionId agent, ResourceName resource) {
        request(agent, new SessionCommand.RegisterAgent(resource, SessionCommand.RegisterAgent.HOLDS_BRANCHES));
    }

    private SessionId open(String name, SessionKind kind) {
        return ((Result.SessionOpened) apply(new Command.OpenSession(1, ledger.index(), kind, name, 10_000))).session();
    }

    private Result request(SessionId sender, SessionCommand body) {
        return apply(new Command.FromSession(new RequestHeader(sender, RequestHeader.IDEMPOTENT, 1, 1), body));
    }

    private Result apply(Command command) {
        Result result = ledger.apply(ledger.index() + 1, 1, new Entry(nowMs++, List.of(command)))
                .results()
                .get(0);
        ledger = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
        return result;
    }
}
