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

/** Agents that reach a database and yet are the wrong ones for it: they leave it to those of other processes. */
class LeftToOthersTest {

    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private final SimulatedDatabase right = new SimulatedDatabase("stock");
    private final SimulatedDatabase wrong = new SimulatedDatabase("stock");
    private LedgerNode node;
    private Process shop;
    private Process billing;

    @BeforeEach
    void start() throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup().withDisconnectGrace(Duration.ofMillis(50));
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        eventually().until(() -> node.ledgerVersion() >= LedgerVersions.WITH_DATABASES);
        shop = new Process(node, "shop", 1);
        billing = new Process(node, "billing", 2);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static ConditionFactory eventually() {
        return await().atMost(SOON);
    }

    /** As a program does that has the URL of another server. */
    @Test
    void anotherDatabaseUnderTheSameNameIsRefusedByNameAndStopsNobody() throws Exception {
        right.database = "cluster 7001";
        right.position.set(900L);
        ParticipantAgent ofShop = ParticipantAgent.of(shop);
        ofShop.register(right);
        eventually().until(() -> right.listings.get() > 0);

        ParticipantAgent ofBilling = ParticipantAgent.of(billing);
        for (long position : new long[] {10, 5_000_000}) {
            assertThat(ofBilling.refusal(wrong.name(), standing(position, "cluster 9999")))
                    .startsWith(
                            "resource stock: this is cluster 9999, but the group knows another database by that name,"
                                    + " cluster 7001 (registered by 'shop'); correct the URL")
                    .contains("nemcon resource remove stock");
        }

        assertThat(ofShop.refusal(right.name(), standing(901, "cluster 7001"))).isEmpty();
        assertThat(billing.incidents()).isEmpty();
        ofBilling.close();
        ofShop.close();
    }

    private static Position<RuntimeException> unnumbered(String place, @Nullable Long number) {
        return new PlacePosition<>(() -> new NumberedPlace(place, number));
    }

    /** As MariaDB in two-phase mode: it has no transaction numbers, and its number comes with its first transaction. */
    @Test
    void anotherDatabaseWithoutTransactionNumbersIsRefusedToo() throws Exception {
        ParticipantAgent ofShop = ParticipantAgent.of(shop);
        ofShop.register(right);
        eventually().until(() -> right.listings.get() > 0);
        ParticipantAgent ofBilling = ParticipantAgent.of(billing);
        assertThat(ofBilling.refusal(wrong.name(), unnumbered("stock on db9", null)))
                .as("nothing is known yet, and this is not kept")
                .isEmpty();
        assertThat(ofShop.refusal(right.name(), unnumbered("stock on db1", 7L))).isEmpty();

        for (Long number : new Long[] {null, 9L}) {
            assertThat(ofBilling.refusal(wrong.name(), unnumbered("stock on db9", number)))
                    .startsWith("resource stock: this is stock on db9")
                    .contains("another database by that name, stock on db1, number 7 (registered by 'shop')");
        }

        assertThat(ofShop.refusal(right.name(), unnumbered("stock on db1", null)))
                .as("its tables were dropped")
                .isEmpty();
        assertThat(ofShop.refusal(right.name(), unnumbered("stock on db1", 8L)))
                .as("and made anew")
                .isEmpty();
        assertThat(ofShop.refusal(right.name(), unnumbered("stock on db2", 8L)))
                .as("it was moved")
                .isEmpty();
        ofBilling.close();
        ofShop.close();
    }

    /** Its version is raised in the moments after the start, and work may begin in just these. */
    @Test
    void anEmbeddedLedgerOfTheFirstReleaseTakesWorkFromTheStartOn() throws Exception {
        node.close();
        LedgerVersions first = new LedgerVersions(LedgerVersions.FIRST, command -> LedgerVersions.FIRST);
        Path old = folder.resolve("old");
        open(LedgerNodeConfig.embedded().withVersions(first), old).close();

        try (LedgerNode upgraded = open(LedgerNodeConfig.embedded(), old)) {
            Process app = new Process(upgraded, "app", 3);
            assertThat(ParticipantAgent.of(app).refusal(right.name(), standing(5, "cluster 7001")))
                    .isEmpty();
        }
    }

    private static LedgerNode open(LedgerNodeConfig config, Path folder) throws Exception {
        LedgerNode opened = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        opened.start();
        opened.leading().get(20, TimeUnit.SECONDS);
        return opened;
    }

    private static Position<RuntimeException> standing(long number, String database) {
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

    /** What it would say of a branch is about another database. */
    @Test
    void theAgentOfAnotherDatabaseNeverBecomesTheActiveOneForLong() throws Exception {
        right.database = "cluster 7001";
        right.position.set(900L);
        ParticipantAgent ofShop = ParticipantAgent.of(shop);
        ofShop.register(right);
        eventually().until(() -> right.listings.get() > 0);
        ofShop.close();
        shop.kill();
        eventually().until(() -> billing.agents(right.name()).isEmpty());

        wrong.database = "cluster 9999";
        wrong.position.set(5_000_000L);
        ParticipantAgent ofBilling = ParticipantAgent.of(billing);
        ofBilling.register(wrong);

        eventually().untilAsserted(() -> assertThat(ofBilling.vitals().get(0).faults())
                .anyMatch(fault -> fault.contains("the group knows another database by that name")));
        eventually().until(() -> billing.agents(wrong.name()).isEmpty());
        assertThat(wrong.listings).hasValue(0);
        ofBilling.close();
    }

    private List<SessionId> sessions() throws Exception {
        return ((Answer.Sessions) Process.get(billing.query(new Query.Sessions())))
                .sessions().stream().map(Answer.SessionInfo::session).toList();
    }

    /** No database tells here which one it is, and the program with the wrong URL was there first. */
    @Test
    void whatTheAgentOfAnotherDatabaseCanNotSeeIsFinishedByTheRightOne() throws Exception {
        BranchId undecided = BranchId.of(shop.gtrid(1), right.name(), 0);
        BranchId committed = BranchId.of(shop.gtrid(2), right.name(), 0);
        right.prepare(undecided, 60_000);
        right.prepare(committed, 60_000);
        Process.get(shop.commit(shop.gtrid(2), right));
        ParticipantAgent mistaken = ParticipantAgent.of(billing);
        mistaken.register(wrong);
        eventually().until(() -> wrong.listings.get() > 0);
        shop.kill();
        eventually().until(() -> !sessions().contains(shop.session));

        right.mayBeMistaken = true;
        Process restarted = new Process(node, "shop", 3);
        ParticipantAgent ofShop = ParticipantAgent.of(restarted);
        ofShop.register(right);

        eventually().until(() -> !right.isPrepared(undecided.toString()) && !right.isPrepared(committed.toString()));
        assertThat(right.commands).containsExactlyInAnyOrder("rollback " + undecided, "commit " + committed);
        assertThat(billing.agents(right.name())).startsWith(billing.session);
        ofShop.close();
        mistaken.close();
    }

    /** As with a standalone agent whose role may not end what the applications' role has prepared. */
    @Test
    void anAgentThatMayNotFinishBranchesLeavesThemToOneThatMay() throws Exception {
        BranchId branch = BranchId.of(shop.gtrid(1), right.name(), 0);
        wrong.hindrance = "role app prepared them: GRANT \"app\" TO \"recovery\"";
        wrong.prepare(branch, 60_000);
        right.prepare(branch, 60_000);
        Process.get(shop.commit(shop.gtrid(1), right));
        shop.kill();
        Process standing = new Process(node, "standing", 3);
        ParticipantAgent unable = ParticipantAgent.of(standing);
        unable.register(wrong);
        eventually().until(() -> !wrong.commands.isEmpty());
        ParticipantAgent able = ParticipantAgent.of(billing);
        able.register(right);

        eventually().until(() -> !right.isPrepared(branch.toString()));

        assertThat(wrong.commands).hasSize(1);
        eventually().untilAsserted(() -> assertThat(billing.unfinished(right.name()))
                .isEmpty());
        assertThat(billing.incidents())
                .allSatisfy(incident -> assertThat(incident.evidence()).contains("GRANT \"app\" TO \"recovery\""))
                .extracting(Answer.IncidentInfo::kind)
                .isSubsetOf(IncidentKind.RESOURCE_NOT_SCANNED);
        able.close();
        unable.close();
    }

    @Test
    void aReasonThatIsTooLongForAnIncidentIsCutAndStillReported() throws Exception {
        wrong.hindrance = "the driver says: " + "x".repeat(2_000);
        wrong.prepare(BranchId.of(shop.gtrid(1), right.name(), 0), 60_000);
        Process.get(shop.commit(shop.gtrid(1), right));
        shop.kill();
        ParticipantAgent unable = ParticipantAgent.of(billing);
        unable.register(wrong);

        eventually().untilAsserted(() -> assertThat(billing.incidents())
                .singleElement()
                .satisfies(incident -> assertThat(incident.evidence())
                        .contains("the driver says: xxx")
                        .hasSize(1_000)));
        unable.close();
    }
}
