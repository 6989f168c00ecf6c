package io.nemcon.spring.boot.kafka;

import io.nemcon.client.Nemcon;
import io.nemcon.kafka.KafkaOffsets;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.transaction.SpringTransactionManager;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;

/** The database that keeps the offsets and the sent records, and the manager of the listeners' transactions. Thread-safe. */
final class KafkaDatabase implements SmartInitializingSingleton {

    private final Nemcon nemcon;
    private final ListableBeanFactory beans;
    private final NemconDataSource source;

    /** @param resource null for the database of the primary data source */
    KafkaDatabase(Nemcon nemcon, ListableBeanFactory beans, @Nullable String resource) {
        this.nemcon = nemcon;
        this.beans = beans;
        ObjectProvider<DataSource> all = beans.getBeanProvider(DataSource.class);
        this.source = (resource == null ? Stream.ofNullable(all.getIfUnique()) : all.stream())
                .flatMap(KafkaDatabase::databaseOf)
                .filter(one -> resource == null || one.name().value().equals(resource))
                .findFirst()
                .orElseThrow(() -> new UnsafeBeanException(
                        "Kafka's offsets and records need one database that takes part in transactions, but "
                                + (resource == null
                                        ? "no primary data source is one."
                                        : "none is named " + resource + "."),
                        "Set nemcon.kafka.database to one of "
                                + all.stream()
                                        .flatMap(KafkaDatabase::databaseOf)
                                        .map(NemconDataSource::name)
                                        .distinct()
                                        .toList()
                                + "."));
    }

    private static Stream<NemconDataSource> databaseOf(DataSource bean) {
        try {
            return bean.isWrapperFor(AbstractRoutingDataSource.class) || !bean.isWrapperFor(NemconDataSource.class)
                    ? Stream.empty()
                    : Stream.of(bean.unwrap(NemconDataSource.class));
        } catch (SQLException | RuntimeException doesNotTell) {
            return Stream.empty();
        }
    }

    /** Runs after the migrations, which may insist on an empty schema. */
    @Override
    public void afterSingletonsInstantiated() {
        PlatformTransactionManager manager = manager();
        try {
            KafkaOffsets.prepare(nemcon, source);
            TransactionStatus check = manager.getTransaction(null);
            try {
                KafkaOffsets.prepare(nemcon, source);
            } finally {
                manager.rollback(check);
            }
        } catch (SQLException e) {
            throw new UnsafeBeanException(
                    "The database " + source.name() + " can't keep Kafka's offsets and records.", e.getMessage() + ".");
        }
    }

    Nemcon nemcon() {
        return nemcon;
    }

    DataSource source() {
        return source;
    }

    /** Returns a manager for transactions around the application's methods. */
    PlatformTransactionManager manager() {
        return beans.getBeanProvider(PlatformTransactionManager.class)
                .orderedStream()
                .map(SpringTransactionManager::surrounding)
                .filter(SpringTransactionManager.class::isInstance)
                .findFirst()
                .orElseThrow(() -> new UnsafeBeanException(
                        "The application's own transaction managers would commit apart from Kafka's offsets.",
                        "Set nemcon.transaction-managers=join."));
    }
}
