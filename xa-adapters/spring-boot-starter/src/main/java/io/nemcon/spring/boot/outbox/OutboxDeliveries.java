package io.nemcon.spring.boot.outbox;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.agent.outbox.TransactionalTarget;
import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.resource.ClosedLast;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * The deliveries of an application, one for each of its databases; none if it has no target. The databases are those
 * that the starter opens, now or later, and those behind the application's beans, whatever wraps them. Thread-safe.
 */
final class OutboxDeliveries implements AutoCloseable {

    private final Nemcon nemcon;
    private final OutboxSettings settings;
    private final Map<String, OutboxDelivery> byDatabase = new LinkedHashMap<>();
    private final List<Consumer<OutboxDelivery>> observers = new ArrayList<>();
    private boolean closed;

    /** The target for one delivery, which does not close it: Spring does, after the last delivery has ended. */
    private record Shared(OutboxTarget target) implements OutboxTarget {

        @Override
        public void deliver(OutboxMessage message) throws Exception {
            target.deliver(message);
        }

        @Override
        public CompletionStage<?> begin(OutboxMessage message) throws Exception {
            return target.begin(message);
        }

        @Override
        public Duration timeout() {
            return target.timeout();
        }

        @Override
        public boolean isInterruptible() {
            return target.isInterruptible();
        }
    }

    OutboxDeliveries(
            Nemcon nemcon,
            @Nullable OutboxTarget target,
            OutboxSettings settings,
            ListableBeanFactory beans,
            ClosedLast opened) {
        this.nemcon = nemcon;
        this.settings = settings;
        if (target != null) {
            beans.getBeansOfType(DataSource.class, false, true)
                    .values()
                    .forEach(bean -> start(unwrap(bean, NemconDataSource.class), target));
            opened.onEach(resource -> start(resource instanceof NemconDataSource database ? database : null, target));
        }
    }

    private static <T> @Nullable T unwrap(DataSource source, Class<T> type) {
        try {
            return source.isWrapperFor(type) ? source.unwrap(type) : null;
        } catch (SQLException | RuntimeException doesNotTell) { // such as a routing data source without a key
            return null;
        }
    }

    private synchronized void start(@Nullable NemconDataSource database, OutboxTarget target) {
        if (database == null || closed || byDatabase.containsKey(database.name().value())) {
            return;
        }
        HikariDataSource pool = unwrap(database, HikariDataSource.class);
        if (pool == null || !pool.isReadOnly()) { // the messages of a replica are delivered from its primary
            String name = database.name().value();
            OutboxTarget own = target instanceof TransactionalTarget sessions
                    ? (TransactionalTarget) sessions::open
                    : new Shared(target);
            OutboxDelivery delivery = OutboxDelivery.start(nemcon, name, database, own, settings);
            byDatabase.put(name, delivery);
            observers.forEach(observer -> observer.accept(delivery));
        }
    }

    /** Calls the observer with each delivery, also with those that start later. */
    synchronized void onEach(Consumer<OutboxDelivery> observer) {
        observers.add(observer);
        byDatabase.values().forEach(observer);
    }

    private synchronized List<OutboxDelivery> all() {
        return List.copyOf(byDatabase.values());
    }

    List<OutboxHealth> health() {
        return all().stream().map(OutboxDelivery::health).toList();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        all().forEach(OutboxDelivery::close);
    }
}
