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
 * Main class of an app or an agent of the matrix: its parent orders transactions, and arms {@link CrashPoints}.
 * Commands are {@code do ID KIND}, {@code release}, {@code loop}, {@code rest} and {@code stop}. Reports are {@code
 * began ID GTRID KIND}, {@code told ID GTRID OUTCOME}, and {@code none ID} if no transaction could be begun.
 */
public final class PointApp {

    public static final String DO = "do";
    public static final String RELEASE = "release";
    public static final String LOOP = "loop";
    public static final String REST = "rest";
    public static final String STOP = "stop";

    /** Shorter than a pause. */
    private static final Duration SESSION_TTL = Duration.ofSeconds(3);

    /** Longer than a pause, so that a transaction is aborted by the lease and not by its timeout. */
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final int CONNECTIONS = 6;
    private static final long AGAIN_MS = 100;

    /** A deferred constraint refuses the row. */
    private static final String UNWANTED_ROW = "INSERT INTO refused (account) VALUES (-1)";

    /** An undo log refuses work whose changes it may not have seen. */
    private static final String UNCAPTURED = "SET LOCAL nemcon.capture = 'off'";

    private static final Logger LOG = LoggerFactory.getLogger(PointApp.class);

    /** Closes every resource, since this process has no agents. */
    private static final RecoveryRegistrar NO_AGENT = new RecoveryRegistrar() {
        @Override
        public void register(RecoverableResource resource) {
            resource.close();
        }

        @Override
        public void unregister(ResourceName name) {
            // it was never there
        }
    };

    private final CountDownLatch stop = new CountDownLatch(1);
    private final PointConfig settings;
    private volatile OrderedTransactions orders = OrderedTransactions.NONE;
    private volatile @Nullable Nemcon client;

    private PointApp(PointConfig settings) {
        this.settings = settings;
    }

    /** @param arguments the file of a {@link PointConfig}, and crash points that are armed from the start */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PointApp app = new PointApp(RecordFile.read(Path.of(arguments[0]), PointConfig.class));
        Parent.armAll(Arrays.asList(arguments).subList(1, arguments.length));
        Parent.listen(app::hear);
        app.run();
        System.exit(0);
    }

    private void hear(String line) {
        Nemcon open = client;
        if (line.equals(STOP)) {
            stop.countDown();
        } else if (open != null && LedgerProbe.isRequest(line)) {
            LedgerProbe.answer(line, open);
        } else {
            orders.take(line);
        }
    }

    private void run() throws InterruptedException {
        while (stop.getCount() > 0) {
            try (Nemcon nemcon = Nemcon.open(config());
                    NemconDataSource first = builder(nemcon, settings.first()).build();
                    NemconDataSource second = second(nemcon)) {
                MateCall mate = new MateCall(nemcon.propagation(), settings.joinsAt());
                String refusal = settings.second().isInUndoMode() ? UNCAPTURED : UNWANTED_ROW;
                untilStopped(nemcon, new PointWork(List.of(first, second), refusal, mate, nemcon.registry()));
                return;
            } catch (SQLException | GroupException | IOException notYet) {
                LOG.warn("not everything is there yet, trying again: {}", notYet.getMessage());
                Thread.sleep(AGAIN_MS);
            }
        }
    }

    @SuppressWarnings("try") // it listens until it is closed
    private void untilStopped(Nemcon nemcon, PointWork work) throws IOException, InterruptedException {
        try (HalfService joining =
                settings.joins() ? HalfService.listen(settings.joinsAt(), nemcon.propagation(), work) : null) {
            orders = new OrderedTransactions(nemcon, work);
            client = nemcon;
            Parent.say(Parent.READY);
            stop.await();
            orders.take(REST);
        }
    }

    private NemconConfig config() {
        Path ledger = settings.ledgerFolder();
        NemconConfig config = ledger == null
                ? NemconConfig.group(settings.endpoints()).sessionTtl(SESSION_TTL)
                : NemconConfig.embedded(ledger);
        return config.name(settings.name())
                .transactionTimeout(TRANSACTION_TIMEOUT)
                .closeTimeout(CLOSE_TIMEOUT)
                .decidedBy(settings.decidedBy());
    }

    /**
     * In undo mode the second database also has a redo log, so that its committed branches are reported by its agent.
     * Not where databases decide, for they leave that to the group while an agent copies their changes.
     */
    private NemconDataSource second(Nemcon nemcon) throws SQLException {
        NemconDataSourceBuilder builder = builder(nemcon, settings.second());
        return settings.hasAgent() && settings.second().isInUndoMode() && settings.decidedBy() == DecidedBy.GROUP
                ? builder.property("nemcon.redo.folder", settings.redoFolder().toString())
                        .build()
                : builder.build();
    }

    private NemconDataSourceBuilder builder(Nemcon nemcon, BankLogin login) {
        RecoveryRegistrar registrar =
                settings.hasAgent() ? RecoveryRegistrar.of(ParticipantAgent.of(nemcon)) : NO_AGENT;
        return NemconDataSource.builder(nemcon.enlister(), registrar, login.database())
                .url(login.url())
                .user(login.user())
                .password(login.password())
                .mode(Mode.of(login.mode()))
                .maximumPoolSize(CONNECTIONS)
                .connectionTimeout(CONNECTION_TIMEOUT)
                .examine(false);
    }
}
