package io.nemcon.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.incident.ChangeRefusedException;
import io.nemcon.client.incident.Incident;
import io.nemcon.client.incident.Incidents;
import io.nemcon.client.incident.Incidents.Resolution;
import io.nemcon.client.incident.Incidents.Restored;
import io.nemcon.client.incident.OperatorRequest;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncidentsTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final OperatorRequest REQUEST = OperatorRequest.because("checked by hand");

    @TempDir
    private Path folder;

    @Test
    void anIncidentOfAnEmbeddedLedgerSurvivesARestartAndADryRunUntilItIsClosed() throws Exception {
        long id;
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            id = openIncident(nemcon, IncidentKind.RESOURCE_SET_BACK, "");
        }
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            nemcon.incidents().close(id, REQUEST.asDryRun());

            Incident incident = nemcon.incidents().open().get(0);
            assertThat(incident.description()).startsWith("incident " + id + " on resource orders: RESOURCE_SET_BACK");
            assertThat(incident.evidence()).startsWith("first line?second line");
            assertThat(incident.advice()).last().asString().startsWith("nemcon.incidents().close(" + id);

            nemcon.incidents().close(id, REQUEST);
            nemcon.incidents().close(id, REQUEST); // The same request is a repeat.
        }
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            assertThat(nemcon.incidents().open()).isEmpty();
        }
    }

    @Test
    void aResourceIsRemovedOnlyWhenItIsUnusedAndItsBranchesAreSettled() throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            nemcon.agentPort()
                    .request(new SessionCommand.RegisterAgent(ORDERS, 1))
                    .get();
            openIncident(nemcon, IncidentKind.FOREIGN_BRANCH, "other-1");

            assertThatThrownBy(() -> nemcon.incidents().removeResource("orders", true, REQUEST))
                    .isInstanceOf(ChangeRefusedException.class)
                    .hasMessageContaining("is in use");
        }
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            assertThatThrownBy(() -> nemcon.incidents().removeResource("orders", false, REQUEST))
                    .isInstanceOf(ChangeRefusedException.class)
                    .hasMessageContaining("settle them by hand");

            nemcon.incidents().removeResource("orders", true, REQUEST);

            assertThat(nemcon.incidents().open()).isEmpty();
        }
    }

    @Test
    void mistakenRequestsAreRefusedWithTheirCause() {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            Incidents incidents = nemcon.incidents();

            assertThatThrownBy(() -> incidents.close(7, REQUEST.asDryRun()))
                    .isInstanceOf(ChangeRefusedException.class)
                    .hasMessageContaining("incident 7 does not exist");
            assertThatThrownBy(() -> incidents.declareRestored(7, Restored.SEVERAL_DATABASES, REQUEST))
                    .isInstanceOf(ChangeRefusedException.class)
                    .hasMessageContainingAll("no RESOURCE_SET_BACK incident", "embedded ledger");
            assertThatThrownBy(() -> incidents.resolve("7", Resolution.COMMIT, REQUEST))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("not a transaction id");
            assertThatThrownBy(() -> OperatorRequest.because(" ")).hasMessage("the reason is empty");
        }
    }

    @Test
    void theClientOfAGroupListsIncidentsAndLeavesChangesToTheCommandLine() throws Exception {
        try (LedgerNode node =
                new LedgerNode(Host.real(), LedgerNodeConfig.forGroup(), LocalLog.inMemory(), cause -> {})) {
            node.start();
            node.leading().get(20, TimeUnit.SECONDS);
            try (Nemcon nemcon =
                    HostedClient.open(Host.real(), NemconConfig.group("127.0.0.1:1"), node.channel("shop"))) {
                long id = openIncident(nemcon, IncidentKind.FOREIGN_BRANCH, "other-1");

                assertThatThrownBy(() -> nemcon.incidents().close(id, REQUEST))
                        .isInstanceOf(ChangeRefusedException.class)
                        .hasMessageContaining("use the command line: nemcon incident close " + id);

                assertThat(nemcon.incidents().open().get(0).advice())
                        .last()
                        .asString()
                        .startsWith("nemcon incident close " + id);
            }
        }
    }

    private static long openIncident(Nemcon nemcon, IncidentKind kind, String branch) throws Exception {
        Result opened = nemcon.agentPort()
                .request(SessionCommand.OpenIncident.of(kind, ORDERS, branch, "first line\nsecond line"))
                .get();
        return ((Result.IncidentOpened) opened).incident();
    }
}
