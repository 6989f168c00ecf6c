package io.nemcon.torture.app;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool.PoolInitializationException;
import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.group.EmbeddedGroup;
import io.nemcon.client.group.WireLines;
import io.nemcon.fixtures.process.ChildMain;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.CountedProcess;
import io.nemcon.harness.Counts;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.torture.clock.JumpingHost;
import io.nemcon.torture.history.HistoryFile;
import io.nemcon.torture.ledger.LedgerProbe;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Main class of an app: several threads work until the run says stop, while anything may be down at any time, from the
 * start on. Without threads it is an agent only, which finishes what others left behind.
 */
public final class TortureApp {

    private static final Logger LOG = LoggerFactory.getLogger(TortureApp.class);
    private static final Duration COUNTS_EVERY = Duration.ofMillis(200);
    private static final Duration AGAIN = Duration.ofMillis(100);
    /** Short, so that some pauses are longer than this, and some are not. */
    private static final Duration SESSION_TTL = Duration.ofSeconds(3);

    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);
    private static final int SPARE_CONNECTIONS = 4;
    private static final int THINK_MS_MAX = 12;

    private final IncarnationConfig config;
    private final JumpingHost host = new JumpingHost(Host.real());
    private final ParentPipe parent = new ParentPipe(this::hear);
    private final Claims claims = new Claims();
    private volatile Counts counts = Counts.NONE;

    /** The client, once an app with an embedded ledger has stopped its work. */
    private volatile @Nullable Nemcon idle;

    private TortureApp(IncarnationConfig config) {
        this.config = config;
    }

    /** @param arguments the file of a {@link IncarnationConfig} */
    public static void main(String[] arguments) {
        ChildMain.run(arguments, IncarnationConfig.class, config -> new TortureApp(config).run());
    }

    private void hear(String line) {
        host.hear(line);
        Nemcon nemcon = idle;
        if (nemcon != null && LedgerProbe.isRequest(line)) {
            LedgerProbe.answer(line, nemcon);
        }
    }

    private void run() throws IOException, InterruptedException, SystemException {
        parent.start();
        while (!parent.stopping()) {
            try (Nemcon nemcon = connect()) {
                openAndWork(nemcon, List.of());
                return;
            } catch (SQLException | GroupException | PoolInitializationException e) {
                LOG.info("not everything is there yet, trying again: {}", e.getMessage());
                Thread.sleep(AGAIN.toMillis());
            }
        }
    }

    private Nemcon connect() {
        Path ledger = config.ledgerFolder();
        NemconConfig client = (ledger == null ? NemconConfig.group(config.endpoints()) : NemconConfig.embedded(ledger))
                .name(config.name())
                .sessionTtl(SESSION_TTL)
                .transactionTimeout(TRANSACTION_TIMEOUT)
                .decidedBy(config.decidedBy());
        GroupChannel group = ledger == null
                ? HostedClient.connect(
                        host, client, new WireLines(config.name(), WireSecurity.none(), WireLimits.defaults()))
                : EmbeddedGroup.open(host, config.name(), ledger, NemconConfig.REQUEST_TIMEOUT);
        return HostedClient.open(host, client, new HeardGroup(group, claims));
    }

    /** Opens the next database, or works if all are open. Closes them in reverse order. */
    private void openAndWork(Nemcon nemcon, List<DataSource> open)
            throws SQLException, IOException, InterruptedException {
        if (open.size() < config.logins().size()) {
            BankLogin login = config.logins().get(open.size());
            try (HikariDataSource own = login.database().equals(config.ownDataSource()) ? ownPool(login) : null;
                    NemconDataSource next = open(nemcon, login, own)) {
                openAndWork(
                        nemcon, Stream.concat(open.stream(), Stream.of(next)).toList());
            }
            return;
        }
        try (HistoryFile history = HistoryFile.create(config.history())) {
            ParentPipe.say(CountedProcess.READY);
            Guard guard = new Guard(nemcon.locks(), claims, new FencedStore(open.get(config.fencedIn())), history);
            work(new RecordedTransactions(nemcon, new TortureWork(open, config), guard, history));
        }
        if (config.ledgerFolder() != null) {
            idle = nemcon;
            new CountDownLatch(1).await(); // no other process can finish its branches, so it stays until it is ended
        }
    }

    /** Creates a pool as an application has it, of HikariCP's default size. */
    private static HikariDataSource ownPool(BankLogin login) {
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(login.url());
        pool.setUsername(login.user());
        pool.setPassword(login.password());
        pool.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
        return new HikariDataSource(pool);
    }

    private NemconDataSource open(Nemcon nemcon, BankLogin login, @Nullable DataSource own) throws SQLException {
        return (own == null
                        ? login.dataSource(nemcon)
                        : NemconDataSource.builder(nemcon, login.database()).dataSource(own))
                .maximumPoolSize(config.threads() + SPARE_CONNECTIONS)
                .connectionTimeout(CONNECTION_TIMEOUT)
                .examine(false)
                .build();
    }

    private void work(RecordedTransactions transactions) throws InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 1; i <= config.threads(); i++) {
            Job job =
                    i == 1 ? transactions::onceGuarded : transactions::once; // so that somebody always waits for a lock
            Thread worker = new Thread(() -> workUntilStopped(job), "worker-" + i);
            workers.add(worker);
            worker.start();
        }
        while (!parent.stopping() || workers.stream().anyMatch(Thread::isAlive)) {
            Thread.sleep(COUNTS_EVERY.toMillis());
            ParentPipe.say(counts.line());
        }
    }

    /** One transaction, which a thread repeats. */
    private interface Job {
        ObservedOutcome once() throws NotSupportedException, SystemException, IOException, InterruptedException;
    }

    private void workUntilStopped(Job job) {
        try {
            while (!parent.stopping()) {
                workOnce(job);
                Thread.sleep(ThreadLocalRandom.current().nextInt(THINK_MS_MAX));
            }
        } catch (IOException | NotSupportedException | RuntimeException | InterruptedException e) {
            LOG.error("this app cannot go on", e);
            Runtime.getRuntime().halt(1); // without its history nothing that this app does can be checked
        }
    }

    private synchronized void count(ObservedOutcome told) {
        counts = counts.plus(told);
    }

    private void workOnce(Job job) throws IOException, NotSupportedException, InterruptedException {
        try {
            ObservedOutcome told = job.once();
            count(told);
        } catch (SystemException e) {
            LOG.info("no transaction could be begun, trying again: {}", e.getMessage());
            Thread.sleep(AGAIN.toMillis());
        }
    }
}
