package io.nemcon.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.fake.FakeGroup;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderCommand.Admitted;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work that a process does after a mere restart of a server must not look like work that a restore has lost. */
class RestartedServerTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final Admitted FIRST_RUN = new Admitted(ORDERS, 1, 3);
    private static final Admitted SECOND_RUN = new Admitted(ORDERS, 2, 10);

    private final FakeGroup group = new FakeGroup();
    private final Sessions agent = open("agent");

    /** Is opened last, because the group sends its notifications to the last listener. */
    private final Sessions shop = open("shop");

    private Sessions open(String name) {
        return Sessions.open(
                Host.real(),
                group,
                new SessionConfig(SessionKind.CLIENT, name, Duration.ofSeconds(10), Duration.ofSeconds(10), 100, 100));
    }

    @BeforeEach
    void raiseVersion() throws Exception {
        group.propose(new Command.RaiseVersion(LedgerVersions.WITH_DECIDER_TAGS))
                .get();
    }

    @AfterEach
    void close() {
        shop.close(Duration.ZERO);
        agent.close(Duration.ZERO);
    }

    private Gtrid begin() throws SessionException {
        return shop.begin(System.nanoTime() + TimeUnit.HOURS.toNanos(1)).gtrid();
    }

    private void replaceSessionOfShop() {
        SessionId old = shop.id();
        group.endSession(old);
        group.groupListener().sessionEnded(old);
        await().until(() -> !shop.id().equals(old));
    }

    /** Reports a commit whose number is one of the second run, and returns the incidents. */
    private List<Answer.IncidentInfo> incidentsAfterReportOf(Gtrid gtrid) throws Exception {
        List<DecidedBranch> branches = List.of(new DecidedBranch(ORDERS, 0, new Witness("12")));
        agent.request(DeciderCommand.Committed.of(
                        List.of(new DeciderCommand.CommittedThere(gtrid, branches)), branches))
                .get();
        return incidents();
    }

    private List<Answer.IncidentInfo> incidents() throws Exception {
        return ((Answer.Incidents) group.query(Query.Incidents.open()).get()).incidents();
    }

    @Test
    void aTransactionOfAnEndedSessionMayWorkInTheRunThatItsProcessHasChecked() throws Exception {
        shop.request(FIRST_RUN).get();
        Gtrid gtrid = begin();
        replaceSessionOfShop();
        agent.request(SECOND_RUN).get();

        shop.request(SECOND_RUN).get();

        assertThat(incidentsAfterReportOf(gtrid)).isEmpty();
    }

    @Test
    void theCheckOfAnEarlierRunThatArrivesLateIsIgnored() throws Exception {
        agent.request(SECOND_RUN).get();
        shop.request(FIRST_RUN).get();
        Gtrid gtrid = begin();

        agent.request(new Admitted(ORDERS, 3, 11)).get();

        assertThat(incidentsAfterReportOf(gtrid)).isEmpty();
    }

    @Test
    void aSessionThatReplacesAnotherWorksInTheRunThatItsProcessHasChecked() throws Exception {
        shop.request(FIRST_RUN).get();
        replaceSessionOfShop();
        await().until(() -> group.requests(Admitted.class).stream()
                .anyMatch(request -> request.header().session().equals(shop.id())));
        Gtrid gtrid = begin();

        agent.request(SECOND_RUN).get();

        assertThat(incidentsAfterReportOf(gtrid)).hasSize(1);
    }

    @Test
    void aCommitThatIsReportedBetweenTheCheckOfAServerAndItsResultShowsALoss() throws Exception {
        shop.request(FIRST_RUN).get();
        assertThat(incidentsAfterReportOf(begin())).isEmpty();

        agent.request(SECOND_RUN).get();

        assertThat(incidents()).hasSize(1);
    }

    @Test
    void theSameNumberShowsALossIfTheProcessNeverSawTheSecondRun() throws Exception {
        shop.request(FIRST_RUN).get();
        Gtrid gtrid = begin();

        agent.request(SECOND_RUN).get();

        assertThat(incidentsAfterReportOf(gtrid)).hasSize(1);
    }
}
