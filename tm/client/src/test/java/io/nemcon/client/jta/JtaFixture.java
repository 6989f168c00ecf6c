package io.nemcon.client.jta;

import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.fake.FakeGroup;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.risk.Risks;
import io.nemcon.client.session.SessionConfig;
import io.nemcon.client.session.Sessions;
import io.nemcon.client.transaction.JtaConfig;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.host.Host;
import java.sql.SQLException;
import java.time.Duration;

/** A transaction manager that is connected to an in-memory coordinator. */
final class JtaFixture implements AutoCloseable {

    final FakeGroup group = new FakeGroup();
    final Sessions sessions;
    final NemconTransactionManager manager;
    final Enlister enlister;

    JtaFixture() {
        this(Duration.ofMinutes(5), 64, NemconConfig.TRANSACTIONS_MAX);
    }

    JtaFixture(Duration timeout, int branchesMax, int transactionsMax) {
        this(new JtaConfig("rig", timeout, branchesMax, 16, 1_000, false, false), transactionsMax);
    }

    static JtaFixture withLastResourceCommit(Duration timeout) {
        return new JtaFixture(new JtaConfig("rig", timeout, 64, 16, 1_000, true, false), NemconConfig.TRANSACTIONS_MAX);
    }

    static JtaFixture withLastResourceCommitAndShortRequestTimeout() {
        return new JtaFixture(
                new JtaConfig("rig", Duration.ofMinutes(5), 64, 16, 1_000, true, false),
                NemconConfig.TRANSACTIONS_MAX,
                Duration.ofMillis(200));
    }

    private JtaFixture(JtaConfig config, int transactionsMax) {
        this(config, transactionsMax, Duration.ofSeconds(10));
    }

    private JtaFixture(JtaConfig config, int transactionsMax, Duration requestTimeout) {
        this(config, transactionsMax, requestTimeout, MetricSink.NONE);
    }

    JtaFixture(JtaConfig config, int transactionsMax, Duration requestTimeout, MetricSink metrics) {
        sessions = Sessions.open(
                Host.real(),
                group,
                new SessionConfig(
                        SessionKind.CLIENT, "rig", Duration.ofSeconds(10), requestTimeout, transactionsMax, 10_000));
        manager = newManager(Host.real(), sessions, config, metrics);
        enlister = manager.enlister();
    }

    static NemconTransactionManager newManager(Host host, Sessions sessions, JtaConfig config, MetricSink metrics) {
        return new NemconTransactionManager(
                host, sessions, new ThreadHolds(), config, metrics, Duration.ZERO, false, RiskRegistry.of(Risks.NONE));
    }

    FakeBranch enlist(String name) throws SQLException {
        return enlist(new FakeBranch(name), name);
    }

    FakeBranch enlist(FakeBranch branch, String name) throws SQLException {
        enlister.enlist(new ResourceName(name), branch);
        return branch;
    }

    NemconTransaction currentTransaction() throws Exception {
        return (NemconTransaction) manager.getTransaction();
    }

    Gtrid gtrid() throws Exception {
        return currentTransaction().gtrid();
    }

    @Override
    public void close() {
        manager.close();
        sessions.close(Duration.ZERO);
    }
}
