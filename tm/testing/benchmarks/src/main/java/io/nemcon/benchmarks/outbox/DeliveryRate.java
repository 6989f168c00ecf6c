package io.nemcon.benchmarks.outbox;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures the rate at which an outbox delivers a backlog to a target that takes a fixed time for each message. In the
 * ideal case every thread for which there is a key is always in a call. The time runs from the start of the delivery to
 * the end of the last call.
 *
 * @param rounds the number of messages for each thread
 */
public record DeliveryRate(DatabaseKind db, int threads, int keys, Duration call, int rounds) {

    private static final String RESOURCE = "orders";
    private static final int CONNECTIONS = 10;

    /** The run fails if it takes this much longer than a single thread would need. */
    private static final Duration EXTRA_TIME = Duration.ofMinutes(1);

    /** Runs it, and returns the lines of a table. */
    public List<String> measure(Path folder, Teardown teardown, Screen progress) throws Exception {
        BankServer server = teardown.add(db.start(RESOURCE, folder, CONNECTIONS));
        Nemcon nemcon = teardown.add(Nemcon.open(NemconConfig.inMemory()));
        NemconDataSource orders = teardown.add(server.login(RESOURCE)
                .named(RESOURCE)
                .dataSource(nemcon)
                .examine(false)
                .build());
        int messages = threads * rounds;
        progress.say("Sending " + messages + " messages ...");
        Outbox outbox = nemcon.outbox(orders);
        nemcon.userTransaction().begin();
        for (int number = 0; number < messages; number++) {
            outbox.send("hooks", "key " + number % keys, Integer.toString(number));
        }
        nemcon.userTransaction().commit();

        progress.say("Delivering ...");
        SlowTarget target = new SlowTarget(call, messages);
        long beganNanos = System.nanoTime();
        teardown.add(OutboxDelivery.start(
                nemcon, RESOURCE, orders, target, OutboxSettings.defaults().concurrency(threads)));
        target.awaitAll(call.multipliedBy(messages).plus(EXTRA_TIME));
        double rate = messages / ((System.nanoTime() - beganNanos) / 1e9);
        double ideal = Math.min(threads, keys) * 1e3 / call.toMillis();
        return List.of(
                String.format(Locale.ROOT, "messages a second      %,.1f", rate),
                String.format(Locale.ROOT, "ideal rate             %,.1f", ideal),
                String.format(Locale.ROOT, "ratio                  %.3f", rate / ideal));
    }

    /** Takes a fixed time for each message, and checks the order of each key. */
    private static final class SlowTarget implements OutboxTarget {

        private final Duration call;
        private final CountDownLatch missing;
        private final Map<String, Integer> latestByKey = new ConcurrentHashMap<>();
        private final AtomicInteger outOfOrder = new AtomicInteger();

        SlowTarget(Duration call, int messages) {
            this.call = call;
            this.missing = new CountDownLatch(messages);
        }

        @Override
        public void deliver(OutboxMessage message) throws InterruptedException {
            Thread.sleep(call.toMillis());
            int number = Integer.parseInt(message.text());
            Integer previous = latestByKey.put(String.valueOf(message.key()), number);
            if (previous != null && previous >= number) {
                outOfOrder.incrementAndGet();
            }
            missing.countDown();
        }

        void awaitAll(Duration timeout) throws InterruptedException {
            if (!missing.await(timeout.toMillis(), TimeUnit.MILLISECONDS) || outOfOrder.get() > 0) {
                throw new IllegalStateException(missing.getCount() + " messages did not arrive, and " + outOfOrder
                        + " arrived twice or out of order");
            }
        }
    }
}
