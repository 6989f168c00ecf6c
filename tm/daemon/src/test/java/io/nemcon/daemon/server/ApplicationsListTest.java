package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.nemcon.admin.group.ActivityJson.Application;
import io.nemcon.admin.group.ActivityJson.ApplicationRisk;
import io.nemcon.admin.group.ActivityJson.Applications;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.recent.SessionClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationsListTest {

    @TempDir
    static Path folder;

    @AutoClose
    private static SharedNode node;

    @AutoClose
    private static GroupClient operator;

    @BeforeAll
    static void start() throws Exception {
        node = new SharedNode(folder, "shop.role=application", "billing.role=application");
        operator =
                new GroupClient(List.of(node.config().address()), node.config().security(), SharedNode.TIMEOUT);
    }

    private static List<Application> named(String name) throws Exception {
        return ((Applications) Listings.applications(operator, name, 0, 10).json()).applications();
    }

    @Test
    void anApplicationHasItsHostItsCredentialAndTheVersionOfItsLibrary() throws Exception {
        NemconConfig config = NemconConfig.group(node.config().address().toString())
                .name("web shop")
                .secret(SharedNode.secretOf("shop"));
        Nemcon shop = Nemcon.open(config);
        try (shop) {
            await().atMost(SharedNode.TIMEOUT)
                    .untilAsserted(() -> assertThat(named("web shop"))
                            .singleElement()
                            .satisfies(row -> {
                                assertThat(row.host()).isEqualTo("127.0.0.1");
                                assertThat(row.credential()).isEqualTo("shop");
                                assertThat(row.version()).matches("\\d+\\.\\d+\\.\\d+(-\\w+)?");
                            }));
        }
    }

    @Test
    void aClientThatHasAnnouncedNothingHasNoVersionAndAnotherCredentialCannotPoseAsIt() throws Exception {
        SessionId session = node.openSession("billing");

        assertThat(heartbeat("shop", session)).isNotEmpty();

        assertThat(named("billing"))
                .extracting(Application::host, Application::credential, Application::version)
                .containsExactly(tuple("127.0.0.1", "billing", null));
        assertThat(named("billing").get(0).risks()).isNull();
    }

    private static Nemcon open(String name) {
        return Nemcon.open(NemconConfig.group(node.config().address().toString())
                .name(name)
                .sessionTtl(Duration.ofMinutes(10))
                .acceptedRisks("undeclared-service")
                .secret(SharedNode.secretOf("shop")));
    }

    private static void awaitRisks(String name, ApplicationRisk... risks) {
        await().atMost(SharedNode.TIMEOUT)
                .untilAsserted(() -> assertThat(named(name).get(0).risks()).containsExactly(risks));
    }

    @Test
    void risksAreListedAsTheyComeAndGoWithTheMostUrgentFirst() {
        try (Nemcon mailer = open("mailer")) {
            RiskRegistry risks = RiskRegistry.of(mailer.risks());
            awaitRisks("mailer");

            risks.report(RiskKind.UNDECLARED_SERVICE, "mail", "it was called");
            risks.notChecked(RiskKind.UNFORCED_COMMITS, "orders", "no privilege");
            risks.report(RiskKind.OWN_TRANSACTION_MANAGERS, "", "there are two");

            ApplicationRisk unchecked = risk("unforced-commits", "orders", "not-checked");
            ApplicationRisk accepted = risk("undeclared-service", "mail", "accepted");
            awaitRisks("mailer", risk("own-transaction-managers", null, "refused"), unchecked, accepted);
            risks.withdraw(RiskKind.OWN_TRANSACTION_MANAGERS, "");
            awaitRisks("mailer", unchecked, accepted);
        }
    }

    @Test
    void risksBeyondTheLimitAreCountedAndDoNotHideARefusedOne() {
        try (Nemcon crawler = open("crawler")) {
            RiskRegistry risks = RiskRegistry.of(crawler.risks());

            IntStream.range(0, 49).forEach(n -> risks.report(RiskKind.UNDECLARED_SERVICE, "host" + n, "it was called"));
            risks.report(RiskKind.UNFORCED_COMMITS, "orders", "fsync is off");

            await().atMost(SharedNode.TIMEOUT)
                    .untilAsserted(() -> assertThat(named("crawler"))
                            .singleElement()
                            .satisfies(row -> {
                                assertThat(row.risksOmitted()).isEqualTo(30);
                                assertThat(row.risks())
                                        .hasSize(20)
                                        .startsWith(risk("unforced-commits", "orders", "refused"));
                            }));
        }
    }

    @Test
    void aLeaderThatDidNotSeeASessionOpenLearnsItsProcessFromAHeartbeat() throws Exception {
        Result opened = node.server()
                .ledgerNode()
                .channel("an earlier leader")
                .propose(new JoinSecret(7, 0).openSession(SessionKind.CLIENT, "early", 600_000))
                .join();
        assertThat(named("early")).extracting(Application::host).containsOnlyNulls();

        assertThat(heartbeat("node", ((Result.SessionOpened) opened).session())).isEmpty();

        assertThat(named("early")).extracting(Application::credential).containsExactly("shared");
    }

    @Test
    void aVersionThatIsTooLongIsRefused() throws Exception {
        byte[] version = SessionClient.encodeVersion("1".repeat(65));

        assertThat(node.failureOf("shop", LedgerProtocol.SERVICE, LedgerProtocol.CLIENT_VERSION, version))
                .contains("at most 64");
    }

    private static String heartbeat(String credential, SessionId session) throws InterruptedException {
        return node.failureOf(
                credential, LedgerProtocol.SERVICE, LedgerProtocol.HEARTBEAT, LedgerProtocol.encodeSession(session));
    }

    private static ApplicationRisk risk(String id, @Nullable String subject, String status) {
        RiskKind kind = RiskKind.withId(id).orElseThrow();
        return new ApplicationRisk(id, subject, status, kind.consequence(), kind.remedy());
    }
}
