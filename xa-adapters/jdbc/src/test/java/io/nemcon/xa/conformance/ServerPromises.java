package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.ContractCase.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nemcon.client.jta.OutcomeUnknownException;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.fixtures.proxy.ByteFaults;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import jakarta.transaction.RollbackException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.apache.derby.iapi.jdbc.EngineConnection;

/** The tests of the promises about failures of the database server and of the network. */
final class ServerPromises {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

    private ServerPromises() {}

    static void rollsBackAfterALostConnection(ContractCase test) throws Exception {
        ConformanceDatabase database = test.database();
        ContractApplication application = test.open();
        application.beginTransfer(1);
        try (Connection connection = application.orders().getConnection()) {
            if (database.traits().contains(Trait.SEPARATE_SERVER)) {
                database.killSession(database.sessionIdOf(connection));
            } else {
                connection.unwrap(EngineConnection.class).abort(Runnable::run);
            }
        }

        assertThatThrownBy(application.transaction()::commit).isInstanceOf(RollbackException.class);
        test.awaitNothingPrepared();
        test.assertTransferred(1, 0);
    }

    /** No open connection ever carries a message again, not even the agent's. New connections work. */
    static void recoversFromUnresponsiveConnections(ContractCase test) throws Exception {
        int port = test.database().port();
        try (FaultProxy oldPath = FaultProxy.start(port);
                FaultProxy nextPath = FaultProxy.start(port);
                FaultProxy address = FaultProxy.start(oldPath.port())) {
            ContractLogin login = test.login().withProxyPort(port, address.port());
            ContractApplication application = test.open(login, (nemcon, name) -> {
                NemconDataSourceBuilder source = NemconDataSource.builder(nemcon, name);
                return name.equals(ContractApplication.ORDERS) ? withShortTimeouts(test, source) : source;
            });
            application.transfer(1);
            application.beginTransfer(1);

            address.retarget(nextPath.port());
            dropAllTraffic(oldPath);
            int committed = 1
                    + commitAndAwaitTheOutcome(
                            test, application, () -> cutConnectionsUnlessNemconKillsSessions(test, oldPath));

            application.transfer(1);
            test.assertTransferred(1, committed + 1);
            assertAgentWorks(application);

            application.transaction().setTransactionTimeout(1);
            application.beginTransfer(1);
            address.retarget(port);
            dropAllTraffic(nextPath);
            assertThatThrownBy(() -> application.withdraw(1)).isInstanceOf(SQLException.class);
            application.transaction().rollback();
            cutConnectionsUnlessNemconKillsSessions(test, nextPath);
            assertRowIsUnlocked(test);
            test.assertTransferred(1, committed + 1);
            application.close();
        }
    }

    private static void assertRowIsUnlocked(ContractCase test) throws SQLException {
        try (Connection connection = test.database().connect();
                Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(20);
            assertThat(statement.executeUpdate("update account set balance = balance where id = 1"))
                    .isEqualTo(1);
        }
    }

    private static void dropAllTraffic(FaultProxy path) {
        path.toServer().mode(ByteFaults.Mode.VANISH);
        path.toClient().mode(ByteFaults.Mode.VANISH);
    }

    private static void cutConnectionsUnlessNemconKillsSessions(ContractCase test, FaultProxy path) {
        if (!Contract.killsUnresponsiveSessions(test.combination())) {
            path.cutAll();
        }
    }

    private static NemconDataSourceBuilder withShortTimeouts(ContractCase test, NemconDataSourceBuilder source) {
        if (test.combination().product() == Product.FIREBIRD) {
            source.property("soTimeout", Long.toString(RESPONSE_TIMEOUT.toMillis()));
        }
        return test.database()
                .setResponseTimeout(source, RESPONSE_TIMEOUT)
                .verifyTimeout(RESPONSE_TIMEOUT)
                .maximumPoolSize(1);
    }

    /** Waits until the agents have completed a scan that began after this call. */
    private static void assertAgentWorks(ContractApplication application) {
        long sinceNanos = System.nanoTime();
        eventually().until(() -> {
            long passedMs = Duration.ofNanos(System.nanoTime() - sinceNanos).toMillis();
            return application.agent().vitals().stream()
                    .allMatch(vitals -> vitals.scannedAgoMs() >= 0 && vitals.scannedAgoMs() < passedMs);
        });
    }

    private interface Repair {
        void run() throws Exception;
    }

    /**
     * Commits the second transfer of account 1. It may commit or roll back, but the outcome must agree with the one
     * reported to the application. Returns 1 if it committed, and otherwise 0.
     */
    private static int commitAndAwaitTheOutcome(ContractCase test, ContractApplication application, Repair repair)
            throws Exception {
        Throwable failure = catchThrowable(application.transaction()::commit);
        repair.run();
        test.awaitNothingPrepared();

        int committed = test.depositedAmount(1) - 1;
        test.assertTransferred(1, 1 + committed);
        if (committed == 1 && failure != null) {
            assertThat(failure).isInstanceOf(OutcomeUnknownException.class);
        } else if (committed == 0) {
            assertThat(failure).isInstanceOfAny(RollbackException.class, OutcomeUnknownException.class);
        }
        return committed;
    }

    static void recoversFromReadOnlyServer(ContractCase test) throws Exception {
        Product product = test.combination().product();
        ContractApplication application = test.open(
                test.login(),
                (nemcon, name) -> NemconDataSource.builder(nemcon, name)
                        .verifyTimeout(RESPONSE_TIMEOUT)
                        .maximumPoolSize(2));
        application.transfer(1);
        application.beginTransfer(1);
        int committed;
        try {
            product.setReadOnly(true);
            committed = 1
                    + commitAndAwaitTheOutcome(test, application, () -> {
                        assertThatThrownBy(() -> application.transfer(2))
                                .isInstanceOfAny(SQLException.class, RollbackException.class);
                        product.setReadOnly(false);
                    });
        } finally {
            product.setReadOnly(false);
        }

        eventually().until(() -> catchThrowable(() -> application.transfer(1)) == null);
        test.assertTransferred(1, committed + 1);
        test.assertTransferred(2, 0);
        assertThat(application.incidents()).isEmpty();
    }

    static void detectsCommitsLostByRestore(ContractCase test) throws Exception {
        try (ContractApplication before = test.open()) {
            before.transfer(1);
        }
        Product product = test.combination().product();
        boolean hasServer = product != Product.DERBY && product != Product.FIREBIRD;
        Product.Backup backup = hasServer ? product.backUp() : Dump.take(test);
        ContractApplication application = test.open();
        for (int i = 0; i < 10; i++) {
            application.transfer(1);
        }

        if (!hasServer || test.combination() == DatabaseAndMode.H2_TWO_PHASE) {
            // The dump has no markers, and H2 leaves none.
            eventually().until(() -> application.counters().ofEndedSessions().isEmpty());
        }

        backup.restore();
        if (!hasServer) { // The connections stay open, so the loss is found by the next periodic check.
            eventually()
                    .untilAsserted(() -> assertThatThrownBy(
                                    () -> application.orders().getConnection().close())
                            .hasMessageContaining("is suspended by incident"));
        }

        // A broken connection may cause another error first. If any transfer succeeds, the balance check below fails.
        eventually()
                .untilAsserted(() -> assertThatThrownBy(() -> application.transfer(2))
                        .hasMessageContaining("is suspended by incident"));
        assertThat(application.incidents()).contains(IncidentKind.RESOURCE_SET_BACK);
        assertThat(test.withdrawnAmount(1)).isEqualTo(1);
        test.assertTransferred(2, 0);
    }

    static void detectsDumpRestoredWhileStopped(ContractCase test) throws Exception {
        try (ContractApplication first = test.open()) {
            first.transfer(1);
        }
        Dump dump = Dump.take(test);
        try (ContractApplication second = test.open()) {
            second.transfer(1);
        }

        dump.restore();
        try (Connection other = test.database().connect()) {
            for (int i = 0; i < 50; i++) {
                ContractCase.execute(other, "update account set balance = balance + 1 where id = 9");
            }
        }

        ContractApplication application = test.open();
        assertThatThrownBy(() -> application.transfer(2)).hasMessageContaining("is suspended by incident");
        assertThat(application.incidents()).containsExactly(IncidentKind.RESOURCE_SET_BACK);
        assertThat(test.withdrawnAmount(1)).isEqualTo(1);
        assertThat(test.depositedAmount(1)).isEqualTo(2);
    }
}
