package io.nemcon.torture.beside;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Writes orders into a second database and into the outbox of the first one, from which it delivers too. */
final class OutboxWork implements BesideWork {

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);
    private static final int STORED = 204;

    private final Nemcon nemcon;
    private final NemconDataSource first;
    private final NemconDataSource second;
    private final URI receiver;
    private final HttpClient http = HttpClient.newHttpClient();
    private final OutboxDelivery delivery;

    OutboxWork(BesideConfig config, Nemcon nemcon, NemconDataSource first) throws Exception {
        this.nemcon = nemcon;
        this.first = first;
        this.second = config.second().dataSource(nemcon).examine(false).build();
        this.receiver = URI.create(config.other());
        this.delivery = OutboxDelivery.start(nemcon, first.name().value(), first, this::deliver);
    }

    @Override
    public void order(String number) throws Exception {
        BesideApp.insert(second, BesideApp.SHIPPED, number);
        nemcon.outbox(first).send("orders", "all of them", number);
    }

    private void deliver(OutboxMessage message) throws Exception {
        StandStill.at(DeliveryPoint.DELIVERY_BEFORE_SENT);
        HttpRequest request = HttpRequest.newBuilder(receiver)
                .timeout(ANSWER_TIMEOUT)
                .header(ReceiverProcess.ID, message.id())
                .POST(HttpRequest.BodyPublishers.ofString(message.text()))
                .build();
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status != STORED) {
            throw new IOException("the receiver answers with status " + status);
        }
        StandStill.at(DeliveryPoint.DELIVERY_SENT);
    }

    @Override
    public void close() {
        delivery.close();
        second.close();
    }
}
