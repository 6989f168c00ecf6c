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
import io.nemcon.client.lock.Election.Leadership;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.client.outbox.internal.OwnerTag;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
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

    private void awaitReceived(String... texts) {
        await().atMost(SOON).untilAsserted(() -> assertThat(received).containsExactly(texts));
    }

    private void makeMessagesOld() throws SQLException {
        PlainSql.execute(database, "UPDATE PUBLIC.NEMCON_OUTBOX SET written_at = written_at - 120000");
    }

    @Test
    void theMessagesOfAnotherApplicationWaitAndAreReportedUntilTheyAreHandedOver() throws Exception {
        ofShop.send("mails", "a", "first");
        makeMessagesOld();
        withoutOwner.send("mails", "a", "second");
        OutboxDelivery other = deliver("other", "shop", OutboxSettings.defaults());

        await().atMost(SOON).until(() -> other.health().fault().contains("1 message of the owner sender@shop"));
        awaitReceived("other: second");

        other.close();
        deliver("heir", "shop", OutboxSettings.defaults().otherOwners(List.of("sender@shop")));
        awaitReceived("other: second", "heir: first");
    }

    @Test
    void theResourceAsAnOwnerIncludesOnlySendersWithoutADelivery() throws Exception {
        ofShop.owner("payroll@shop").send("mails", "a", "salary");
        ofShop.send("mails", "a", "first");

        deliver("mailer", "mailer", OutboxSettings.defaults().otherOwners(List.of("shop")));

        awaitReceived("mailer: first");
    }

    @Test
    void aDeliveryStandsByWhileOneOfAnEarlierReleaseIsElected() throws Exception {
        Leadership earlier = deliverer.locks().election("outbox/shop").stand("").get();
        ofShop.owner("shop").send("mails", "a", "of the earlier release");
        ofShop.owner("deliverer@shop").send("mails", "a", "of this release");
        deliver("shop", "shop", OutboxSettings.defaults());
        await().atMost(SOON)
                .until(() -> deliverer
                                .locks()
                                .election("outbox/shop/deliverer@shop")
                                .leader()
                                .get()
                        != null);
        await().during(Duration.ofSeconds(1)).atMost(SOON).until(received::isEmpty);

        earlier.close();

        awaitReceived("shop: of the earlier release", "shop: of this release");
    }

    @Test
    void applicationsWhoseNamesHaveToBeAlteredGetDifferentOwners() {
        List<String> owners = Stream.of("web shop", "web/shop", "web-shop", "x".repeat(127) + 1, "x".repeat(127) + 2)
                .map(application -> OwnerTag.requireName(OwnerTag.defaultName(application, "orders")))
                .toList();

        assertThat(owners).doesNotHaveDuplicates().contains("web-shop@orders");
    }

    @Test
    void withoutAdoptionMessagesWithoutAnOwnerAreReported() throws Exception {
        withoutOwner.send("mails", "a", "old");
        makeMessagesOld();
        ofShop.send("mails", "a", "new");
        OutboxDelivery delivery = deliver(
                "shop", "shop", OutboxSettings.defaults().owner("sender@shop").adopt(false));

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

        deliver("shop", "shop", OutboxSettings.defaults().owner("sender@shop").adopt(false));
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
