package io.nemcon.boot.stack;

import com.alibaba.druid.pool.DruidDataSource;
import com.baomidou.dynamic.datasource.DynamicRoutingDataSource;
import com.baomidou.dynamic.datasource.toolkit.DynamicDataSourceContextHolder;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Creates pools and routers as applications configure them. Both routers go by the key of dynamic-datasource. */
final class Pools {

    private static final Queue<AutoCloseable> OPEN = new ConcurrentLinkedQueue<>();

    private Pools() {}

    /** A router does not close its targets, and the servers have few connections. */
    static void closeAll() throws Exception {
        for (AutoCloseable pool = OPEN.poll(); pool != null; pool = OPEN.poll()) {
            pool.close();
        }
    }

    static HikariDataSource hikari(Database.Place place) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(place.url());
        pool.setUsername("shop");
        pool.setPassword("secret");
        pool.setMaximumPoolSize(3);
        OPEN.add(pool);
        return pool;
    }

    static DruidDataSource druid(Database.Place place) {
        DruidDataSource pool = new DruidDataSource();
        pool.setUrl(place.url());
        pool.setUsername("shop");
        pool.setPassword("secret");
        pool.setMaxActive(3);
        pool.setMaxWait(30_000);
        pool.setTestWhileIdle(false);
        try {
            pool.setFilters("stat,wall");
        } catch (SQLException missing) {
            throw new IllegalStateException(missing);
        }
        return pool;
    }

    /** The router of dynamic-datasource. */
    static DataSource dynamic(Map<String, DataSource> targets) {
        DynamicRoutingDataSource router = new DynamicRoutingDataSource(List.of(() -> targets));
        router.setPrimary("first");
        return router;
    }

    /** Spring's router. */
    static DataSource routing(Map<String, DataSource> targets) {
        AbstractRoutingDataSource router = new ByKey();
        router.setTargetDataSources(new HashMap<>(targets));
        router.setDefaultTargetDataSource(targets.get("first"));
        return router;
    }

    static class ByKey extends AbstractRoutingDataSource {
        @Override
        protected Object determineCurrentLookupKey() {
            return DynamicDataSourceContextHolder.peek();
        }
    }

    /** Runs work as a method with {@code @DS(key)} does. */
    static <T> T under(String key, Supplier<T> work) {
        DynamicDataSourceContextHolder.push(key);
        try {
            return work.get();
        } finally {
            DynamicDataSourceContextHolder.poll();
        }
    }
}
