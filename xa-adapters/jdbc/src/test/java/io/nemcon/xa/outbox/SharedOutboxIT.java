package io.nemcon.xa.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Who delivers the messages of a sender that has no delivery in its own process. The sender is one client, and the
 * deliveries belong to another one, whose ledger holds their elections.
 */
class SharedOutboxIT {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final JdbcDataSource database = new JdbcDataSource();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<OutboxDelivery> deliveries = new ArrayList<>();

    private Nemcon sender;
    private Nemcon deliverer;
    private NemconDataSource shop;
    private Outbox ofShop;
    private Outbox withoutOwner;

    @BeforeEach
    void open() throws SQLException {
        database.setURL("jdbc:h2:mem:" + UUID.randomUUID());
        sender = Nemcon.open(NemconConfig.inMemory().name("sender"));
        deliverer = Nemcon.open(NemconConfig.inMemory().name("deliverer"));
        shop = NemconDataSource.builder(sender, "shop").url(database.getURL()).build();
        ofShop = sender.outbox(shop).alsoWithoutTransaction();
        withoutOwner = sender.outbox(database).alsoWithoutTransaction();
    }

    @AfterEach
    void close() {
        deliveries.forEach(OutboxDelivery::close);
        shop.close();
        deliverer.close();
        sender.close();
    }

    private OutboxDelivery deliver(String label, String resource, OutboxSettings settings) {
        OutboxDelivery delivery = OutboxDelivery.start(
                deliverer, resource, database, message -> received.add(label + ": " + message.text()), settings);
        deliveries.add(delivery);
        return delivery;
    }

    private OutboxDelivery deliver(String resource) {
        return deliver(resource, resource, OutboxSettings.defaults());
    }

    private void awaitReceived(String... texts) {
        await().atMost(SOON).untilAsserted(() -> assertThat(received).containsExactly(texts));
    }

    private void makeMessagesOld() throws SQLException {
        PlainSql.execute(database, "UPDATE PUBLIC.NEMCON_OUTBOX SET written_at = written_at - 120000");
    }

    @Test
    void aDeliveryOfAnotherNameAdoptsTheMessagesAndNothingOvertakesThem() throws Exception {
        ofShop.send("mails", "a", "first");
        withoutOwner.send("mails", "a", "second");
        deliver("mailer");

        awaitReceived("mailer: first", "mailer: second");
    }

    @Test
    void theMessagesWaitForTheirOwnDeliveryWhileThatIsDown() throws Exception {
        OutboxDelivery stuck = OutboxDelivery.start(deliverer, "shop", mock(DataSource.class), message -> {});
        deliveries.add(stuck);
        await().atMost(SOON)
                .until(() -> deliverer.locks().election("outbox/shop").leader().get() != null);
        ofShop.send("mails", "a", "first");
        ofShop.owner("billing").send("mails", "a", "invoice");
        makeMessagesOld();
        OutboxDelivery billing = deliver("billing");
        awaitReceived("billing: invoice");

        stuck.close();
        await().atMost(SOON).until(() -> billing.health().fault().contains("1 message of the owner shop"));

        deliver("shop");
        awaitReceived("billing: invoice", "shop: first");
    }

    @Test
    void withoutAdoptionMessagesWithoutAnOwnerAreReported() throws Exception {
        withoutOwner.send("mails", "a", "old");
        makeMessagesOld();
        ofShop.send("mails", "a", "new");
        OutboxDelivery delivery =
                deliver("shop", "shop", OutboxSettings.defaults().adopt(false));

        await().atMost(SOON).until(() -> delivery.health().fault().contains("move --unowned --to OWNER"));
        assertThat(received).containsExactly("shop: new");
    }

    @Test
    void twoOwnersOfOneResourceAreBothElected() throws Exception {
        ofShop.owner("orders").send("mails", "a", "parcel");
        ofShop.owner("billing").send("mails", "a", "invoice");

        deliver("billing", "shop", OutboxSettings.defaults().owner("billing"));
        awaitReceived("billing: invoice");
        deliver("orders", "shop", OutboxSettings.defaults().owner("orders"));
        awaitReceived("billing: invoice", "orders: parcel");
    }

    @Test
    void theOwnerIsFoundBehindAWrapperThatDoesNotUnwrap() throws Exception {
        DataSource wrapper = mock(DataSource.class);
        when(wrapper.getConnection()).thenAnswer(call -> shop.getConnection());
        sender.outbox(wrapper).alsoWithoutTransaction().send("mails", "a", "first");

        deliver("shop", "shop", OutboxSettings.defaults().adopt(false));
        awaitReceived("shop: first");
    }

    @Test
    void settingsOutOfRangeAreRefused() {
        assertThatThrownBy(() -> ofShop.owner("o'brien")).hasMessageContaining("must be named by 1 to 64");
        assertThatThrownBy(() -> ofShop.notBefore(Instant.MAX)).hasMessageContaining("DELAY_DAYS_MAX");
        assertThatThrownBy(() -> OutboxSettings.defaults().otherOwners(List.of("")))
                .hasMessageContaining("must be named");
        assertThatThrownBy(() -> OutboxSettings.defaults().concurrency(0)).hasMessageContaining("between 1 and 128");
    }
}
