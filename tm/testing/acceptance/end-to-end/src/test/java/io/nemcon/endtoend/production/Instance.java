package io.nemcon.endtoend.production;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.TransactionCalls;
import io.nemcon.torture.point.ControlProtocol;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An instance of the application, with the agents of its data sources. It runs in the test's process, or as a process
 * that {@link Application} controls. Used by one thread.
 */
public final class Instance implements AutoCloseable {

    static final String DONE = "done";

    /** Connections of a pool that the application has created itself. */
    static final int OWN_POOL_SIZE = 10;

    private static final Logger LOG = LoggerFactory.getLogger(Instance.class);
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(30);

    private final Nemcon nemcon;
    private final Map<String, NemconDataSource> sources = new LinkedHashMap<>();
    private final Map<String, HikariDataSource> ownPools = new LinkedHashMap<>();

    Instance(String name, String node, DecidedBy decidedBy, Duration sessionTtl) {
        nemcon = Nemcon.open(NemconConfig.group(node)
                .name(name)
                .decidedBy(decidedBy)
                .sessionTtl(sessionTtl)
                .requestTimeout(Run.TIMEOUT)
                .transactionTimeout(Run.TIMEOUT.multipliedBy(2)));
    }

    /** Answers each line of standard input with one line. Arguments: name, node, who decides, time to live. */
    public static void main(String[] arguments) throws InterruptedException {
        BlockingQueue<String> commands = new LinkedBlockingQueue<>();
        ParentPipe.listen(
                line -> ControlProtocol.handleCommand(line, commands::add),
                () -> Runtime.getRuntime().halt(1));
        Instance instance =
                new Instance(arguments[0], arguments[1], DecidedBy.valueOf(arguments[2]), Duration.parse(arguments[3]));
        while (true) {
            ParentPipe.say(instance.answer(commands.take().split(" ", -1)));
        }
    }

    private String answer(String[] words) {
        try {
            return execute(words);
        } catch (RolledBackException e) {
            LOG.info("the transaction was rolled back", e);
            return "ROLLED_BACK (" + e.reason() + ")";
        } catch (Exception e) { // the outer edge of a process
            LOG.warn("{} failed", words[0], e);
            return e.toString().replace('\n', ' ');
        }
    }

    private String execute(String[] words) throws Exception {
        switch (words[0]) {
            case "open" -> open(words[1], words[2]);
            case "openOwnPool" -> openOwnPool(words[1], words[2]);
            case "close" -> requireNonNull(sources.remove(words[1])).close();
            case "lock" -> nemcon.userTransaction().lock(words[1]);
            case "insert" -> PlainSql.execute(source(words[1]), "INSERT INTO transfer VALUES (" + words[2] + ")");
            case "rollback" -> nemcon.userTransaction().rollback();
            case "begin" -> {
                nemcon.userTransaction().begin();
                return TransactionCalls.current(nemcon.synchronizationRegistry())
                        .toString();
            }
            case "commit" -> {
                nemcon.userTransaction().commit();
                return "COMMITTED";
            }
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        }
        return DONE;
    }

    Nemcon nemcon() {
        return nemcon;
    }

    /** Opens data sources by URL, in this order. */
    Instance open(Database... databases) throws SQLException {
        for (Database database : databases) {
            open(database.name(), database.url());
        }
        return this;
    }

    private void open(String name, String url) throws SQLException {
        sources.put(
                name,
                builder(name).url(url).pool(pool -> pool.setMinimumIdle(1)).build());
    }

    /** Opens a data source on a pool of the application's own, so that the database cannot prepare. */
    Instance openOwnPool(Database database) throws SQLException {
        openOwnPool(database.name(), database.url());
        return this;
    }

    private void openOwnPool(String name, String url) throws SQLException {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(OWN_POOL_SIZE);
        pool.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
        ownPools.put(name, pool);
        sources.put(name, builder(name).dataSource(pool).build());
    }

    private NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(nemcon, name).connectionTimeout(CONNECTION_TIMEOUT);
    }

    Set<String> resources() {
        return sources.keySet();
    }

    NemconDataSource source(String name) {
        return requireNonNull(sources.get(name), name);
    }

    /** Returns how many connections are taken from the application's own pool. */
    int busyConnections(Database database) {
        return requireNonNull(ownPools.get(database.name()))
                .getHikariPoolMXBean()
                .getActiveConnections();
    }

    @Override
    public void close() {
        sources.values().forEach(NemconDataSource::close);
        nemcon.close();
        ownPools.values().forEach(HikariDataSource::close);
    }
}
