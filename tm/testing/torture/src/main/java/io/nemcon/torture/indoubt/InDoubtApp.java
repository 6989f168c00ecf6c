package io.nemcon.torture.indoubt;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.fixtures.process.ChildMain;
import io.nemcon.fixtures.process.Parallel;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.TransactionCalls;
import io.nemcon.harness.database.BankLogin;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/**
 * Prepares a number of branches and finishes none of them. Transaction i moves 1 from account i of the first database
 * to account i of the second. When told to go, it decides every second transaction, from the first one on, to commit.
 * The others stay undecided, so that the end of its session aborts them.
 *
 * <p>This is an app at the worst moment: each of its transactions has voted, and none is finished. A real app has one
 * such transaction for each thread. This one creates them itself, under its session's name, since thousands of threads
 * would distort the measurement of recovery.
 */
public final class InDoubtApp {

    /** Printed when all branches are prepared. */
    public static final String PREPARED = "prepared";

    /** Printed when every second transaction is decided. */
    public static final String DECIDED = "decided";

    private static final int LANES = 4;

    /** Long, since the machine may be busy with everything that a test starts. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int AT_ONCE_MAX = 500;

    private final InDoubtConfig config;
    private final Nemcon nemcon;
    private final Gtrid base;
    private final List<List<DecidedBranch>> branches = new ArrayList<>();

    private InDoubtApp(InDoubtConfig config, Nemcon nemcon) throws Exception {
        this.config = config;
        this.nemcon = nemcon;
        this.base = TransactionCalls.newId(nemcon);
        for (int i = 0; i < config.transactions(); i++) {
            branches.add(new ArrayList<>());
        }
    }

    /** @param arguments the file of an {@link InDoubtConfig} */
    public static void main(String[] arguments) {
        ChildMain.run(arguments, InDoubtConfig.class, InDoubtApp::run);
    }

    private static void run(InDoubtConfig config) throws Exception {
        ParentPipe parent = new ParentPipe();
        parent.start();
        InDoubtApp app = new InDoubtApp(
                config,
                Nemcon.open(NemconConfig.group(config.endpoints())
                        .name(config.name())
                        .requestTimeout(TIMEOUT)
                        .sessionTtl(config.sessionTtl())));
        app.prepare(config.first(), -1);
        if (config.branches() > 1) {
            app.prepare(config.second(), 1);
        }
        ParentPipe.say(PREPARED);
        parent.awaitGo();
        app.decide();
        ParentPipe.say(DECIDED);
        new CountDownLatch(1).await(); // until it is killed
    }

    /** Whether transaction i, counted from 1, is decided to commit. */
    public static boolean commits(int transaction) {
        return transaction % 2 == 1;
    }

    private Gtrid gtrid(int transaction) {
        return new Gtrid(base.group(), base.incarnation(), base.session(), base.sequence() + transaction);
    }

    /** Prepares over several connections at once, which share the writes to disk. */
    private void prepare(BankLogin login, int amount) throws Exception {
        Parallel.run(LANES, lane -> prepare(login, amount, lane + 1));
    }

    private void prepare(BankLogin login, int amount, int from) throws SQLException {
        ResourceName resource = new ResourceName(login.database());
        try (Connection connection = DriverManager.getConnection(
                        login.url() + "&preferQueryMode=simple", login.user(), login.password());
                Statement statement = connection.createStatement()) {
            for (int i = from; i <= config.transactions(); i += LANES) {
                DecidedBranch branch =
                        new DecidedBranch(resource, 1, prepared(statement, resource, gtrid(i), i, amount));
                List<DecidedBranch> all = branches.get(i - 1);
                synchronized (all) {
                    all.add(branch);
                }
            }
        }
    }

    /** Prepares a branch in one round trip, under the name that the adapter would give it. */
    private static Witness prepared(Statement statement, ResourceName resource, Gtrid gtrid, int account, int amount)
            throws SQLException {
        statement.execute("BEGIN; UPDATE account SET balance = balance + " + amount + " WHERE id = " + account
                + "; SELECT pg_current_xact_id()::text; PREPARE TRANSACTION 'nemcon:"
                + BranchId.of(gtrid, resource, 1) + "'");
        while (statement.getUpdateCount() >= 0) {
            statement.getMoreResults();
        }
        try (ResultSet row = statement.getResultSet()) {
            row.next();
            return new Witness(row.getString(1));
        }
    }

    private void decide() {
        List<CompletableFuture<Result>> answers = new ArrayList<>();
        for (int i = 1; i <= config.transactions(); i++) {
            if (answers.size() == AT_ONCE_MAX) {
                requireCommitted(answers);
                answers.clear();
            }
            if (commits(i)) {
                answers.add(nemcon.agentPort()
                        .request(new SessionCommand.Decide(
                                gtrid(i), Decision.COMMIT, Reason.NONE, branches.get(i - 1))));
            }
        }
        requireCommitted(answers);
    }

    private static void requireCommitted(List<CompletableFuture<Result>> answers) {
        for (CompletableFuture<Result> answer : answers) {
            Result result = answer.join();
            if (!(result instanceof Result.Decided decided) || decided.outcome() != Outcome.COMMITTED) {
                throw new IllegalStateException("a decision was answered " + result);
            }
        }
    }
}
