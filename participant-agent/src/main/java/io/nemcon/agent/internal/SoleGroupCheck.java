package io.nemcon.agent.internal;

import io.nemcon.client.AgentPort;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a job in a database while another group does it. Each group elects one process for such a job, but knows
 * nothing of the other one's election. The group that came first goes on. Used by one thread.
 */
public final class SoleGroupCheck implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SoleGroupCheck.class);

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long GROUP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AgentPort port;
    private final RiskRegistry risks;
    private final Supplier<@Nullable OtherLedgers> database;
    private final String sign;
    private final String subject;
    private final String detail;

    private long nextCheckNanos;
    private boolean otherFound;

    /** The group whose sign is shown, and the session in which it has told its id. */
    private @Nullable GroupId group;

    private @Nullable SessionId session;

    private SoleGroupCheck(
            AgentPort port, Supplier<@Nullable OtherLedgers> database, String sign, String subject, String detail) {
        this.port = port;
        this.risks = RiskRegistry.of(port.risks());
        this.database = database;
        this.sign = sign;
        this.subject = subject;
        this.detail = detail;
        this.nextCheckNanos = port.host().nanoTime();
    }

    /** @param database supplies null while the resource is not registered in this process */
    public static SoleGroupCheck ofOutbox(
            AgentPort port, ResourceName resource, String owner, Supplier<@Nullable OtherLedgers> database) {
        return new SoleGroupCheck(
                port,
                database,
                "outbox/" + owner,
                resource + ":outbox",
                "another group or ledger delivers the messages of " + owner + ", so both would send them");
    }

    public static SoleGroupCheck ofRedoLog(AgentPort port, ResourceName resource, @Nullable OtherLedgers database) {
        return new SoleGroupCheck(
                port,
                () -> database,
                "redo",
                resource + ":redo",
                "another group or ledger copies this database's changes to its redo log, so each log would lack what"
                        + " the other has taken");
    }

    /**
     * Has to precede each step of the job. Asks the database every few seconds.
     *
     * @throws io.nemcon.client.risk.RiskRefusedException while another group does the job
     */
    public void require() throws InterruptedException {
        long nowNanos = port.host().nanoTime();
        OtherLedgers signs = nowNanos - nextCheckNanos < 0 || hasLedgerInMemory() ? null : database.get();
        if (signs != null) {
            nextCheckNanos = nowNanos + INTERVAL_NANOS;
            look(signs);
        }
        if (otherFound) {
            risks.check(RiskKind.SEVERAL_GROUPS, subject, detail);
        }
    }

    /** Such ledgers are for tests, which run side by side. */
    private boolean hasLedgerInMemory() {
        return port.isEmbedded() && port.ledgerFolder().isEmpty();
    }

    private void look(OtherLedgers signs) throws InterruptedException {
        try {
            GroupId own = currentGroup(signs);
            otherFound = own != null && signs.claim(sign, own).found();
            if (!otherFound) {
                risks.withdraw(RiskKind.SEVERAL_GROUPS, subject);
            }
        } catch (SQLException | ExecutionException | TimeoutException failed) {
            LOG.debug("{} could not be checked for other groups", subject, failed);
        }
    }

    /** A new session may belong to a group that was founded anew, which must not take the old one's sign for another's. */
    private @Nullable GroupId currentGroup(OtherLedgers signs)
            throws SQLException, ExecutionException, TimeoutException, InterruptedException {
        SessionId current = port.session();
        if ((group == null || !Objects.equals(current, session))
                && port.host().await(port.query(new Query.Group()), GROUP_TIMEOUT_NANOS) instanceof Answer.Group told) {
            if (group != null && !group.equals(told.group())) {
                signs.release(sign, group);
            }
            group = told.group();
            session = current;
        }
        return group;
    }

    /** Leaves the job to any group. */
    @Override
    public void close() {
        risks.withdraw(RiskKind.SEVERAL_GROUPS, subject);
        OtherLedgers signs = database.get();
        try {
            if (signs != null && group != null) {
                signs.release(sign, group);
            }
        } catch (SQLException failed) {
            LOG.debug("the sign of {} ends with its connection", subject, failed);
        }
    }
}
