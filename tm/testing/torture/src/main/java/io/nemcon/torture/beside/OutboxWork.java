package io.nemcon.torture.beside;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/**
 * Writes each order to the second database and to the transactional outbox of the first, and delivers the outbox's
 * messages over HTTP.
 */
final class OutboxWork implements ParticipantWork {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);
    private static final int HTTP_NO_CONTENT = 204;

    private final Nemcon nemcon;
    private final NemconDataSource firstDatabase;
    private final NemconDataSource secondDatabase;
    private final URI receiver;
    private final HttpClient http = HttpClient.newHttpClient();
    private final OutboxDelivery delivery;

    OutboxWork(OrderAppConfig config, Nemcon nemcon, NemconDataSource firstDatabase) throws Exception {
        this.nemcon = nemcon;
        this.firstDatabase = firstDatabase;
        this.secondDatabase =
                config.secondDatabase().dataSource(nemcon).examine(false).build();
        this.receiver = URI.create(config.participantAddress());
        OutboxSettings settings = OutboxSettings.defaults().owner("order-apps"); // Each process has a name of its own.
        this.delivery =
                OutboxDelivery.start(nemcon, firstDatabase.name().value(), firstDatabase, this::deliver, settings);
    }

    @Override
    public void submitOrder(String number) throws Exception {
        OrderApp.insertOrderNumber(secondDatabase, OrderApp.SHIPPED_TABLE, number);
        nemcon.outbox(firstDatabase).send("orders", "all of them", number);
    }

    private void deliver(OutboxMessage message) throws Exception {
        ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.DELIVERY_BEFORE_SENT);
        HttpRequest request = HttpRequest.newBuilder(receiver)
                .timeout(RESPONSE_TIMEOUT)
                .header(ReceiverProcess.MESSAGE_ID_HEADER, message.id())
                .POST(HttpRequest.BodyPublishers.ofString(message.text()))
                .build();
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status != HTTP_NO_CONTENT) {
            throw new IOException("the receiver answers with status " + status);
        }
        ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.DELIVERY_SENT);
    }

    @Override
    public void close() {
        delivery.close();
        secondDatabase.close();
    }
}
