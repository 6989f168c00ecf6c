package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.ContractApplication.ORDERS;
import static io.nemcon.xa.conformance.ContractApplication.STOCK;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.RecoveryRegistrar;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestDerby;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/** A process that stops one transfer at each {@link Step} of a commit, and then waits to be killed. */
final class StoppedApplication {

    private static final String STOPPED = "stopped";
    private static final Set<String> VOTE = Set.of("prepare", "decide");
    private static final Set<String> COMMIT = Set.of("commit", "commitLater");
    private static final Semaphore STOPS = new Semaphore(0);
    private static final ThreadLocal<Step> STEP_OF_THREAD = new ThreadLocal<>();

    /** A place in a commit. The transfer that stops there uses the account with the step's ordinal. */
    enum Step {
        BEFORE_ITS_VOTE(ORDERS, VOTE, false),
        AFTER_ITS_VOTE(ORDERS, VOTE, true),
        BEFORE_THE_OTHER_VOTE(STOCK, VOTE, false),
        AFTER_THE_OTHER_VOTE(STOCK, VOTE, true),
        BEFORE_ITS_COMMIT(ORDERS, COMMIT, false),
        AFTER_ITS_COMMIT(ORDERS, COMMIT, true),
        BEFORE_THE_OTHER_COMMIT(STOCK, COMMIT, false),
        AFTER_THE_OTHER_COMMIT(STOCK, COMMIT, true);

        private final String resource;
        private final boolean vote;
        private final boolean after;

        Step(String resource, Set<String> methods, boolean after) {
            this.resource = resource;
            this.vote = methods.equals(VOTE);
            this.after = after;
        }

        /** In local mode the database's vote is its commit, which decides the transaction. */
        boolean isDecided(Mode mode) {
            return !vote || (mode == Mode.LOCAL && this == AFTER_ITS_VOTE);
        }

        /** Local mode has no second phase, so its transfer is complete instead of stopped. */
        private boolean isReached(Mode mode) {
            return vote || mode != Mode.LOCAL || resource.equals(STOCK);
        }

        private Object around(String method, Interception.Call call) throws Throwable {
            if (!(vote ? VOTE : COMMIT).contains(method)) {
                return call.proceed();
            }
            if (after) {
                call.proceed();
            }
            STOPS.release();
            new CountDownLatch(1).await();
            throw new AssertionError("the process is killed before this");
        }
    }

    private StoppedApplication() {}

    /** Starts the process, and kills it with SIGKILL when all its transfers have stopped. */
    static void runAndKill(ContractCase test) throws IOException {
        test.database().shutDown();
        List<String> arguments = new ArrayList<>(List.of(test.ledger().toString(), test.stockUrl()));
        arguments.addAll(test.login().toArguments());
        JvmLaunch launch = JvmLaunch.SMALL.with("-D" + TestDerby.LOG + "=" + TestDerby.log());
        Path log = Files.createTempFile(Path.of("target"), "stopped-", ".log");
        ChildProcess.start("stopped", log, launch, StoppedApplication.class.getName(), arguments)
                .awaitLine(STOPPED)
                .kill();
    }

    public static void main(String[] arguments) throws Exception {
        ContractLogin login = ContractLogin.fromArguments(List.of(arguments).subList(2, arguments.length));
        ContractApplication application =
                new ContractApplication(Path.of(arguments[0]), login, arguments[1], StoppedApplication::builder);
        for (Step step : Step.values()) {
            new Thread(() -> transfer(application, step, login.mode())).start();
            STOPS.acquire();
        }
        System.out.println(STOPPED);
        new CountDownLatch(1).await();
    }

    private static void transfer(ContractApplication application, Step step, Mode mode) {
        try {
            STEP_OF_THREAD.set(step);
            application.transfer(step.ordinal());
            if (!step.isReached(mode)) {
                STOPS.release();
            }
        } catch (Exception e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static NemconDataSourceBuilder builder(Nemcon nemcon, String name) {
        Enlister real = nemcon.enlister();
        Enlister stopping = new Enlister() {
            @Override
            public Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException {
                Step step = STEP_OF_THREAD.get();
                return real.enlist(
                        resource,
                        step.resource.equals(name)
                                ? (id, context) ->
                                        Interception.of(Branch.class, factory.open(id, context), step::around)
                                : factory);
            }

            @Override
            public boolean inTransaction() {
                return real.inTransaction();
            }

            @Override
            public boolean databasesDecide() {
                return real.databasesDecide();
            }
        };
        return NemconDataSource.builder(stopping, RecoveryRegistrar.of(ParticipantAgent.of(nemcon)), name)
                .verifyTimeout(Duration.ofMinutes(1)); // A new JVM on a busy machine connects slowly.
    }
}
