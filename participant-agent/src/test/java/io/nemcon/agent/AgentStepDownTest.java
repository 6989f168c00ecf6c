package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that an agent which reaches the wrong database, or lacks privileges, leaves the recovery to the agents of other
 * processes.
 */
class AgentStepDownTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private final SimulatedDatabase correctDatabase = new SimulatedDatabase("stock");
    private final SimulatedDatabase wrongDatabase = new SimulatedDatabase("stock");
    private LedgerNode node;
    private FakeClientProcess shopProcess;
    private FakeClientProcess billingProcess;

    @BeforeEach
    void start() throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup().withDisconnectGrace(Duration.ofMillis(50));
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        eventually().until(() -> node.ledgerVersion() >= LedgerVersions.WITH_DATABASES);
        shopProcess = new FakeClientProcess(node, "shop", 1);
        billingProcess = new FakeClientProcess(node, "billing", 2);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static ConditionFactory eventually() {
        return await().atMost(TIMEOUT);
    }

    /** Simulates an application that is configured with the URL of another server. */
    @Test
    void differentDatabaseUnderSameNameIsRefusedWithoutBlockingCorrectOne() throws Exception {
        correctDatabase.identity = "cluster 7001";
        correctDatabase.nextTransactionNumber.set(900L);
        ParticipantAgent shopAgent = ParticipantAgent.of(shopProcess);
        shopAgent.register(correctDatabase);
        eventually().until(() -> correctDatabase.scanCount.get() > 0);

        ParticipantAgent billingAgent = ParticipantAgent.of(billingProcess);
        for (long position : new long[] {10, 5_000_000}) {
            assertThat(billingAgent.refusal(
                            wrongDatabase.name(), databaseAtTransactionNumber(position, "cluster 9999")))
                    .startsWith(
                            "resource stock: this is cluster 9999, but the group knows another database by that name,"
                                    + " cluster 7001 (registered by 'shop'); correct the URL")
                    .contains("nemcon resource remove stock");
        }

        assertThat(shopAgent.refusal(correctDatabase.name(), databaseAtTransactionNumber(901, "cluster 7001")))
                .isEmpty();
        assertThat(billingProcess.openIncidents()).isEmpty();
        billingAgent.close();
        shopAgent.close();
    }

    private static Position<RuntimeException> databaseWithoutTransactionNumbers(
            String location, @Nullable Long number) {
        return new PlacePosition<>(() -> new NumberedPlace(location, number));
    }

    /**
     * Simulates MariaDB in two-phase mode, which has no transaction numbers and gets its identity number with its first
     * transaction.
     */
    @Test
    void differentDatabaseWithoutTransactionNumbersIsRefusedByItsIdentity() throws Exception {
        ParticipantAgent shopAgent = ParticipantAgent.of(shopProcess);
        shopAgent.register(correctDatabase);
        eventually().until(() -> correctDatabase.scanCount.get() > 0);
        ParticipantAgent billingAgent = ParticipantAgent.of(billingProcess);
        assertThat(billingAgent.refusal(wrongDatabase.name(), databaseWithoutTransactionNumbers("stock on db9", null)))
                .as("nothing is known yet, and this is not kept")
                .isEmpty();
        assertThat(shopAgent.refusal(correctDatabase.name(), databaseWithoutTransactionNumbers("stock on db1", 7L)))
                .isEmpty();

        for (Long number : new Long[] {null, 9L}) {
            assertThat(billingAgent.refusal(
                            wrongDatabase.name(), databaseWithoutTransactionNumbers("stock on db9", number)))
                    .startsWith("resource stock: this is stock on db9")
                    .contains("another database by that name, stock on db1, number 7 (registered by 'shop')");
        }

        assertThat(shopAgent.refusal(correctDatabase.name(), databaseWithoutTransactionNumbers("stock on db1", null)))
                .as("its tables were dropped")
                .isEmpty();
        assertThat(shopAgent.refusal(correctDatabase.name(), databaseWithoutTransactionNumbers("stock on db1", 8L)))
                .as("and made anew")
                .isEmpty();
        assertThat(shopAgent.refusal(correctDatabase.name(), databaseWithoutTransactionNumbers("stock on db2", 8L)))
                .as("it was moved")
                .isEmpty();
        billingAgent.close();
        shopAgent.close();
    }

    private static Position<RuntimeException> databaseAtTransactionNumber(long number, String database) {
        return new Position<>() {
            @Override
            public long take() {
                return number;
            }

            @Override
            public String database() {
                return database;
            }
        };
    }

    /** The agent's reports about branches would come from the wrong database. */
    @Test
    void agentConnectedToWrongDatabaseStepsDownWithoutScanning() throws Exception {
        correctDatabase.identity = "cluster 7001";
        correctDatabase.nextTransactionNumber.set(900L);
        ParticipantAgent shopAgent = ParticipantAgent.of(shopProcess);
        shopAgent.register(correctDatabase);
        eventually().until(() -> correctDatabase.scanCount.get() > 0);
        shopAgent.close();
        shopProcess.kill();
        eventually()
                .until(() ->
                        billingProcess.registeredAgents(correctDatabase.name()).isEmpty());

        wrongDatabase.identity = "cluster 9999";
        wrongDatabase.nextTransactionNumber.set(5_000_000L);
        ParticipantAgent billingAgent = ParticipantAgent.of(billingProcess);
        billingAgent.register(wrongDatabase);

        eventually()
                .untilAsserted(() -> assertThat(billingAgent.vitals().get(0).faults())
                        .anyMatch(fault -> fault.contains("the group knows another database by that name")));
        eventually()
                .until(() ->
                        billingProcess.registeredAgents(wrongDatabase.name()).isEmpty());
        assertThat(wrongDatabase.scanCount).hasValue(0);
        billingAgent.close();
    }

    private List<SessionId> querySessions() throws Exception {
        return ((Answer.Sessions) FakeClientProcess.awaitResult(billingProcess.query(new Query.Sessions())))
                .sessions().stream().map(Answer.SessionInfo::session).toList();
    }

    /** Neither database has a verifiable identity, and the application with the wrong URL registered first. */
    @Test
    void standbyAgentFinishesBranchesWhenActiveAgentUsesWrongDatabase() throws Exception {
        BranchId undecided = BranchId.of(shopProcess.gtrid(1), correctDatabase.name(), 0);
        BranchId committed = BranchId.of(shopProcess.gtrid(2), correctDatabase.name(), 0);
        correctDatabase.prepare(undecided, 60_000);
        correctDatabase.prepare(committed, 60_000);
        FakeClientProcess.awaitResult(shopProcess.decideCommit(shopProcess.gtrid(2), correctDatabase));
        ParticipantAgent mistaken = ParticipantAgent.of(billingProcess);
        mistaken.register(wrongDatabase);
        eventually().until(() -> wrongDatabase.scanCount.get() > 0);
        shopProcess.kill();
        eventually().until(() -> !querySessions().contains(shopProcess.session));

        correctDatabase.identityUnverifiable = true;
        FakeClientProcess restarted = new FakeClientProcess(node, "shop", 3);
        ParticipantAgent shopAgent = ParticipantAgent.of(restarted);
        shopAgent.register(correctDatabase);

        eventually()
                .until(() -> !correctDatabase.isPrepared(undecided.toString())
                        && !correctDatabase.isPrepared(committed.toString()));
        assertThat(correctDatabase.receivedCommands)
                .containsExactlyInAnyOrder("rollback " + undecided, "commit " + committed);
        assertThat(billingProcess.registeredAgents(correctDatabase.name())).startsWith(billingProcess.session);
        shopAgent.close();
        mistaken.close();
    }

    /** Simulates a standalone agent whose role may not finish the branches that the applications' role has prepared. */
    @Test
    void agentWithoutPrivilegesStepsDownAndAnotherAgentFinishesBranch() throws Exception {
        BranchId branch = BranchId.of(shopProcess.gtrid(1), correctDatabase.name(), 0);
        wrongDatabase.permanentError = "role app prepared them: GRANT \"app\" TO \"recovery\"";
        wrongDatabase.prepare(branch, 60_000);
        correctDatabase.prepare(branch, 60_000);
        FakeClientProcess.awaitResult(shopProcess.decideCommit(shopProcess.gtrid(1), correctDatabase));
        shopProcess.kill();
        FakeClientProcess standalone = new FakeClientProcess(node, "standing", 3);
        ParticipantAgent unable = ParticipantAgent.of(standalone);
        unable.register(wrongDatabase);
        eventually().until(() -> !wrongDatabase.receivedCommands.isEmpty());
        ParticipantAgent able = ParticipantAgent.of(billingProcess);
        able.register(correctDatabase);

        eventually().until(() -> !correctDatabase.isPrepared(branch.toString()));

        assertThat(wrongDatabase.receivedCommands).hasSize(1);
        eventually()
                .untilAsserted(() -> assertThat(billingProcess.unfinishedBranches(correctDatabase.name()))
                        .isEmpty());
        assertThat(billingProcess.openIncidents())
                .allSatisfy(incident -> assertThat(incident.evidence()).contains("GRANT \"app\" TO \"recovery\""))
                .extracting(Answer.IncidentInfo::kind)
                .isSubsetOf(IncidentKind.RESOURCE_NOT_SCANNED);
        able.close();
        unable.close();
    }

    @Test
    void overlongFailureReasonIsTruncatedInIncident() throws Exception {
        wrongDatabase.permanentError = "the driver says: " + "x".repeat(2_000);
        wrongDatabase.prepare(BranchId.of(shopProcess.gtrid(1), correctDatabase.name(), 0), 60_000);
        FakeClientProcess.awaitResult(shopProcess.decideCommit(shopProcess.gtrid(1), correctDatabase));
        shopProcess.kill();
        ParticipantAgent unable = ParticipantAgent.of(billingProcess);
        unable.register(wrongDatabase);

        eventually()
                .untilAsserted(() -> assertThat(billingProcess.openIncidents())
                        .singleElement()
                        .satisfies(incident -> assertThat(incident.evidence())
                                .contains("the driver says: xxx")
                                .hasSize(1_000)));
        unable.close();
    }
}
