package io.nemcon.torture.point;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.process.RecordFile;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.node.GroupException;
import io.nemcon.torture.ledger.LedgerProbe;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.RecoveryRegistrar;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main class of an application or agent in the crash matrix. Its parent process requests transactions and arms
 * {@link CrashPoints}. The commands are {@code do ID KIND}, {@code release}, {@code loop TIMEOUT_SECONDS}, {@code rest}
 * and {@code stop}. The process reports {@code began ID GTRID KIND}, {@code told ID GTRID OUTCOME}, and {@code none ID}
 * if no transaction could be begun.
 */
public final class CrashTestApp {

    public static final String RUN_TRANSACTION = "do";
    public static final String RELEASE_HELD_TRANSACTIONS = "release";
    public static final String START_BACKGROUND_LOAD = "loop";
    public static final String STOP_BACKGROUND_LOAD = "rest";
    public static final String SHUT_DOWN = "stop";

    /** Shorter than an injected pause, so that the session of a paused process expires. */
    private static final Duration SESSION_TTL = Duration.ofSeconds(3);

    /** Longer than an injected pause, so that a transaction is aborted by session expiry and not by its timeout. */
    public static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final int POOL_SIZE = 6;
    private static final long RETRY_DELAY_MS = 100;

    /** Makes the prepare fail in two-phase mode, when a deferred constraint rejects the row. */
    private static final String VIOLATE_DEFERRED_CONSTRAINT_SQL = "INSERT INTO refused (account) VALUES (-1)";

    /** Makes the prepare fail in undo mode, because the undo log may have missed changes. */
    private static final String DISABLE_UNDO_CAPTURE_SQL = "SET LOCAL nemcon.capture = 'off'";

    private static final Logger LOG = LoggerFactory.getLogger(CrashTestApp.class);

    /** The registrar of a process without recovery agents. It closes each resource instead of registering it. */
    private static final RecoveryRegistrar NO_OP_REGISTRAR = new RecoveryRegistrar() {
        @Override
        public void register(RecoverableResource resource) {
            resource.close();
        }

        @Override
        public void unregister(ResourceName name) {
            // Nothing was registered.
        }
    };

    private final CountDownLatch shutdownLatch = new CountDownLatch(1);
    private final CrashTestAppConfig settings;
    private volatile TransactionCommandRunner commandRunner = TransactionCommandRunner.NO_OP;
    private volatile @Nullable Nemcon client;

    private CrashTestApp(CrashTestAppConfig settings) {
        this.settings = settings;
    }

    /**
     * @param arguments the path of a {@link CrashTestAppConfig} file, followed by the crash points to arm at startup
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        CrashTestApp app = new CrashTestApp(RecordFile.read(Path.of(arguments[0]), CrashTestAppConfig.class));
        ControlProtocol.armAll(Arrays.asList(arguments).subList(1, arguments.length));
        ControlProtocol.listenForCommands(app::onCommand);
        app.run();
        System.exit(0);
    }

    private void onCommand(String line) {
        Nemcon open = client;
        if (line.equals(SHUT_DOWN)) {
            shutdownLatch.countDown();
        } else if (open != null && LedgerProbe.isRequest(line)) {
            LedgerProbe.answer(line, open);
        } else {
            commandRunner.handleCommand(line);
        }
    }

    private void run() throws InterruptedException {
        while (shutdownLatch.getCount() > 0) {
            try (Nemcon nemcon = Nemcon.open(config());
                    NemconDataSource first =
                            dataSourceBuilder(nemcon, settings.firstDatabase()).build();
                    NemconDataSource second = openSecondDataSource(nemcon)) {
                CreditClient creditClient = new CreditClient(nemcon.propagation(), settings.peerPort());
                String failPrepareSql = settings.secondDatabase().isInUndoMode()
                        ? DISABLE_UNDO_CAPTURE_SQL
                        : VIOLATE_DEFERRED_CONSTRAINT_SQL;
                serveUntilShutdown(
                        nemcon,
                        new TransferWork(List.of(first, second), failPrepareSql, creditClient, nemcon.registry()));
                return;
            } catch (SQLException | GroupException | IOException notYet) {
                LOG.warn("not everything is there yet, trying again: {}", notYet.getMessage());
                Thread.sleep(RETRY_DELAY_MS);
            }
        }
    }

    @SuppressWarnings("try") // The service is never referenced, but listens until it is closed.
    private void serveUntilShutdown(Nemcon nemcon, TransferWork work) throws IOException, InterruptedException {
        try (CreditService creditService = settings.joinsTransactions()
                ? CreditService.listen(settings.peerPort(), nemcon.propagation(), work)
                : null) {
            commandRunner = new TransactionCommandRunner(nemcon, work);
            client = nemcon;
            ControlProtocol.sendToParent(ControlProtocol.READY);
            shutdownLatch.await();
            commandRunner.handleCommand(STOP_BACKGROUND_LOAD);
        }
    }

    private NemconConfig config() {
        Path ledger = settings.ledgerFolder();
        NemconConfig config = ledger == null
                ? NemconConfig.group(settings.endpoints()).sessionTtl(SESSION_TTL)
                : NemconConfig.embedded(ledger);
        return config.name(settings.name())
                // The peers join by the bare context, so that faults hit the join that the group logs.
                .acceptedRisks("unnumbered-call", "unconfirmed-call")
                .transactionTimeout(TRANSACTION_TIMEOUT)
                .closeTimeout(CLOSE_TIMEOUT)
                .decidedBy(settings.decidedBy());
    }

    /**
     * In undo mode the second database also gets a redo log, so that its agent reports its committed branches. The redo
     * log is omitted in tests of last resource commit, because a database with a redo log cannot be the last resource.
     */
    private NemconDataSource openSecondDataSource(Nemcon nemcon) throws SQLException {
        NemconDataSourceBuilder builder = dataSourceBuilder(nemcon, settings.secondDatabase());
        return settings.hasAgent()
                        && settings.secondDatabase().isInUndoMode()
                        && settings.decidedBy() == DecidedBy.GROUP
                ? builder.property("nemcon.redo.folder", settings.redoFolder().toString())
                        .build()
                : builder.build();
    }

    private NemconDataSourceBuilder dataSourceBuilder(Nemcon nemcon, BankLogin login) {
        RecoveryRegistrar registrar =
                settings.hasAgent() ? RecoveryRegistrar.of(ParticipantAgent.of(nemcon)) : NO_OP_REGISTRAR;
        return NemconDataSource.builder(nemcon.enlister(), registrar, login.database())
                .url(login.url())
                .user(login.user())
                .password(login.password())
                .mode(Mode.of(login.mode()))
                .maximumPoolSize(POOL_SIZE)
                .connectionTimeout(CONNECTION_TIMEOUT)
                .examine(false);
    }
}
