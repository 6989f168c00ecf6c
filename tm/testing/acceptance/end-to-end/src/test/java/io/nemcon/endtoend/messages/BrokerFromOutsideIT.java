package io.nemcon.endtoend.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.cli.doctor.DoctorCommand;
import io.nemcon.client.DecidedBy;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.TalkingProcess;
import io.nemcon.harness.CommandRun;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.torture.beside.BrokerProcess;
import io.nemcon.torture.beside.OrderApp;
import io.nemcon.torture.beside.OrderAppConfig;
import io.nemcon.torture.beside.ParticipantKind;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.ControlProtocol;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.CrashPoints;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The doctor and standalone agents reach a broker by its class and URL. */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
class BrokerFromOutsideIT extends EndToEnd {

    private static final String FACTORY = "org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory";

    private final CommandRun doctor = new CommandRun(() -> new CommandLine(new DoctorCommand()));
    private BrokerProcess broker;
    private BankServer database;
    private TmGroup group;

    @BeforeEach
    void start() throws Exception {
        broker = teardown.add(BrokerProcess.start(folder));
    }

    @Test
    void theDoctorSaysWhetherTheBrokerCanTakePartAndLeavesNothingBehind() throws Exception {
        assertThat(doctor.run("--class", FACTORY, "--url", broker.url()))
                .as(doctor.out() + doctor.err())
                .isZero();
        assertThat(doctor.out())
                .contains(
                        "ok       prepare",
                        "ok       own session ended",
                        "ok       commit by another session",
                        "ok       rollback by another session",
                        "ready to take part in transactions; commit mode: XAResource")
                .doesNotContain("PROBLEM");
        assertThat(broker.countPreparedBranches()).isZero();

        broker.kill();
        assertThat(doctor.run("--class", FACTORY, "--url", broker.url())).isEqualTo(3);
        assertThat(doctor.out()).contains("PROBLEM  connection");
        assertThat(doctor.run("--class", "com.example.Nothing", "--url", broker.url()))
                .isEqualTo(2);
        assertThat(doctor.err()).contains("com.example.Nothing");
    }

    @Test
    void aStandingAgentSendsWhatTheOnlyApplicationLeft() throws Exception {
        crashWhileOrdering(CrashPoint.CLIENT_ONE_PHASE_COMMITTED, DecidedBy.AUTO);
        startAgent();

        await().atMost(TIMEOUT).until(() -> List.of("1").equals(broker.browseMessages()));
        assertThat(broker.countPreparedBranches()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitThatAKilledApplicationHasNotReportedIsAnIncidentOnlyIfTheBrokerHasRestarted(boolean restarts)
            throws Exception {
        crashWhileOrdering(CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED, DecidedBy.GROUP);
        NemconShell operator = NemconShell.json(group.endpoints());
        assertThat(operator.expect(0, "tx", "list")).contains("jobs");
        if (restarts) {
            broker.restart();
        }

        startAgent();

        if (restarts) {
            await().atMost(TIMEOUT).until(() -> !operator.incidents().isEmpty());
            assertThat(operator.expect(0, "incident", "list"))
                    .contains("LOST_BRANCH", "may have restarted", "its messages concern " + BrokerProcess.QUEUE);
        } else {
            await().atMost(TIMEOUT).until(() -> operator.expect(0, "tx", "list").contains("\"transactions\":[]"));
            assertThat(operator.incidents()).isEmpty();
        }
    }

    private void startAgent() throws Exception {
        teardown.add(AgentProcess.start(
                "agent",
                group.endpoints(),
                List.of(database.login("agent")),
                List.of("resource.jobs.class=" + FACTORY, "resource.jobs.url=" + broker.url()),
                folder));
    }

    private void crashWhileOrdering(CrashPoint point, DecidedBy decidedBy) throws Exception {
        database = teardown.add(DatabaseKind.POSTGRESQL.start("orders", folder, 20));
        PlainSql.execute(database.bank().plain(), "CREATE TABLE ordered (number INT PRIMARY KEY)");
        group = teardown.add(TmGroup.start(folder, 1));
        BankLogin own = database.login("app");
        OrderAppConfig config = new OrderAppConfig(
                "app", group.endpoints(), decidedBy, ParticipantKind.messages, own, own, broker.url(), 0);
        TalkingProcess app = teardown.add(new TalkingProcess(ChildProcess.start(
                "app", folder, JvmLaunch.SMALL.with(CrashPoints.jvmOption(folder)), OrderApp.class, config)));
        app.hear(ControlProtocol.READY, TIMEOUT);
        app.tell(ControlProtocol.ARM + " " + point + " " + Action.CRASH);
        app.hear(ControlProtocol.ARMED, TIMEOUT);

        app.tell(OrderApp.ORDER_COMMAND + " 1");

        assertThat(app.process().awaitEnd(TIMEOUT)).isTrue();
    }
}
