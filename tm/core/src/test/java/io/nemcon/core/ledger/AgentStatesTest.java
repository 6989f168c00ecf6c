package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the ledger tells a process about its agents, and the order in which they take over. */
class AgentStatesTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");
    private static final long NEW = SessionCommand.RegisterAgent.KNOWS_DECIDERS + 1;

    private final Ledger ledger = new Ledger();
    private long keys;

    @BeforeEach
    void formTheGroup() {
        apply(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION));
    }

    @Test
    void agentStateShowsWhetherAgentIsRegisteredAndActive() {
        SessionId first = register(open(SessionKind.CLIENT), NEW);
        SessionId second = register(open(SessionKind.CLIENT), NEW);

        assertThat(state(first, ORDERS)).matches(state -> state.registered() && state.active());
        assertThat(state(second, ORDERS)).matches(state -> state.registered() && !state.active());
        assertThat(state(first, STOCK)).matches(state -> !state.registered() && !state.active());

        apply(new Command.EndSession(first, EndReason.CLOSED, 0));

        assertThat(state(first, ORDERS).registered()).isFalse();
        assertThat(state(second, ORDERS)).matches(state -> state.active() && state.workWaiting());
    }

    @Test
    void higherRankedAgentMustRegisterAgainAfterLedgerVersionUpgrade() {
        SessionId old = register(open(SessionKind.CLIENT), 1);
        SessionId recent = register(open(SessionKind.CLIENT), NEW);
        assertThat(state(recent, ORDERS).registered()).isTrue();

        apply(new Command.RaiseVersion(LedgerVersions.WITH_RANKED_AGENTS));
        assertThat(state(recent, ORDERS).registered()).isFalse();

        register(recent, NEW + 1);
        assertThat(state(recent, ORDERS)).matches(state -> state.registered() && state.active());
        assertThat(state(old, ORDERS)).matches(state -> state.registered() && !state.active());
    }

    @Test
    void onlyResourcesWithUnfinishedBranchReportPendingWork() {
        SessionId app = register(open(SessionKind.CLIENT), NEW);
        Gtrid gtrid = new Gtrid(StoryNames.GROUP, StoryNames.INCARNATION, app, 1);
        List<DecidedBranch> branches = List.of(
                new DecidedBranch(ORDERS, 0, Witness.NONE),
                new DecidedBranch(ORDERS, 1, Witness.NONE),
                new DecidedBranch(STOCK, 2, Witness.NONE));
        send(app, new SessionCommand.Decide(gtrid, Decision.COMMIT, Reason.NONE, branches));

        finish(app, branches.get(0).id(gtrid));
        assertThat(state(app, ORDERS).workWaiting()).isTrue();

        finish(app, branches.get(1).id(gtrid));
        assertThat(state(app, ORDERS).workWaiting()).isFalse();
        assertThat(state(app, STOCK).workWaiting()).isTrue();
    }

    /** Nodes of older releases search the list from its start at each registration, and all have to agree. */
    @Test
    void agentOrderMatchesLinearSearchModelUnderRandomRegistrations() {
        Random random = new Random(44);
        List<SessionId> sessions = new ArrayList<>();
        Set<SessionId> standalone = new HashSet<>();
        for (int i = 0; i < 30; i++) {
            sessions.add(open(i % 3 == 0 ? SessionKind.AGENT : SessionKind.CLIENT));
            if (i % 3 == 0) {
                standalone.add(sessions.get(i));
            }
        }
        Set<SessionId> recent = new HashSet<>(sessions.subList(0, 10));
        Function<SessionId, Integer> rank = agent -> (standalone.contains(agent) ? 0 : 1)
                + (ledger.version() >= LedgerVersions.WITH_RANKED_AGENTS && !recent.contains(agent) ? 2 : 0);
        List<SessionId> expected = new ArrayList<>();
        for (int step = 1; step <= 3_000; step++) {
            if (step == 500) {
                apply(new Command.RaiseVersion(LedgerVersions.WITH_RANKED_AGENTS));
            }
            SessionId agent = sessions.get(random.nextInt(sessions.size()));
            if (random.nextInt(150) == 0) {
                recent.add(agent);
            }
            long number = step + (recent.contains(agent) ? NEW : 0);
            if (random.nextInt(4) == 0) {
                send(agent, new SessionCommand.UnregisterAgent(ORDERS, number));
                expected.remove(agent);
                continue;
            }
            register(agent, number);
            int place = (int) expected.stream()
                    .takeWhile(other -> rank.apply(other) <= rank.apply(agent))
                    .count();
            if (!expected.contains(agent) || place < expected.indexOf(agent)) {
                expected.remove(agent);
                expected.add(place, agent);
            }
            assertThat(((Answer.Status) ledger.answer(new Query.Status()))
                            .resources()
                            .get(0)
                            .agents())
                    .as("step %s", step)
                    .isEqualTo(expected);
        }
    }

    private Answer.AgentState state(SessionId session, ResourceName resource) {
        return ((Answer.Agents) ledger.answer(new Query.Agents(session, List.of(resource))))
                .agents()
                .get(0);
    }

    private SessionId open(SessionKind kind) {
        return ((Result.SessionOpened) apply(new Command.OpenSession(1, ++keys, kind, "app", 10_000))).session();
    }

    private SessionId register(SessionId session, long number) {
        send(session, new SessionCommand.RegisterAgent(ORDERS, number));
        return session;
    }

    private void finish(SessionId session, BranchId branch) {
        send(session, new SessionCommand.Finished(List.of(new FinishedBranch(branch))));
    }

    private void send(SessionId session, SessionCommand command) {
        apply(new Command.FromSession(new RequestHeader(session, 0, 0, 0), command));
    }

    private Result apply(Command command) {
        return ledger.apply(ledger.index() + 1, 1, new Entry(1_000, List.of(command)))
                .results()
                .get(0);
    }
}
