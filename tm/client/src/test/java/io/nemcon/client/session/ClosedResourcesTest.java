package io.nemcon.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.fake.FakeGroup;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand.RegisterAgent;
import io.nemcon.core.protocol.SessionCommand.UnregisterAgent;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.host.Host;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A resource can be removed when a running process has closed it, and not before. */
class ClosedResourcesTest {

    private static final ResourceName STOCK = new ResourceName("stock");

    private final FakeGroup group = new FakeGroup();
    private final Sessions shop = Sessions.open(
            Host.real(),
            group,
            new SessionConfig(SessionKind.CLIENT, "shop", Duration.ofSeconds(10), Duration.ofSeconds(10), 100, 100));

    private long sequence = RegisterAgent.KNOWS_DECIDERS;

    @BeforeEach
    void register() throws Exception {
        group.propose(new Command.RaiseVersion(LedgerVersions.WITH_LARGE_SITES + 1))
                .get();
        shop.request(new RegisterAgent(STOCK, ++sequence)).get();
    }

    @AfterEach
    void close() {
        shop.close(Duration.ZERO);
    }

    private Result remove() throws Exception {
        return group.propose(
                        new Command.FromOperator("ann", "retired", new OperatorCommand.RemoveResource(STOCK, false)))
                .get();
    }

    @Test
    void anAgentThatHasOnlySteppedDownStillUsesItsResource() throws Exception {
        for (int times = 0; times < 2; times++) { // with an odd and with an even sequence number
            shop.request(new UnregisterAgent(STOCK, ++sequence)).get();
            assertThat(remove()).isInstanceOf(Result.Refused.class);
        }

        shop.deciders().closed(STOCK);

        assertThat(remove()).isInstanceOf(Result.Done.class);
    }

    @Test
    void aLostReportIsRepeatedAndReplacesALostDeregistration() throws Exception {
        group.treatNextRequests(UnregisterAgent.class, FakeGroup.Delivery.LOST, 2);
        assertThat(shop.request(new UnregisterAgent(STOCK, ++sequence))).isCompletedExceptionally();

        shop.deciders().closed(STOCK);

        await().until(() -> remove() instanceof Result.Done);
        assertThat(group.sentCommands(UnregisterAgent.class)).hasSize(3);
    }

    @Test
    void aNewDataSourceOfTheSameNameIsNotReportedAsClosed() throws Exception {
        shop.request(new UnregisterAgent(STOCK, ++sequence)).get();
        shop.request(new RegisterAgent(STOCK, ++sequence)).get();

        shop.deciders().closed(STOCK);

        assertThat(remove()).isInstanceOf(Result.Refused.class);
    }
}
