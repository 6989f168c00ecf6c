package io.nemcon.agent;

import io.nemcon.agent.internal.OtherLedgers;
import io.nemcon.agent.internal.OtherLedgers.Sighting;
import io.nemcon.client.AgentPort;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the locks of an embedded ledger while another instance of its application is connected to a database with a
 * ledger of its own. Instances are recognized by the names of their client and their resource.
 *
 * <p>Each ledger shows one sign from its start, and a second one from its first lock. So a ledger that already takes locks
 * goes on when another one arrives. It is refused only if that one has taken over the second sign, for example after a
 * restart of the database. Thread-safe, except for {@link #runIfDue}.
 */
final class OtherLedgerCheck {

    private static final Logger LOG = LoggerFactory.getLogger(OtherLedgerCheck.class);

    static final long INTERVAL_MS = 10_000;

    private static final RiskKind RISK = RiskKind.SHARED_EMBEDDED_LEDGER;

    private final AgentPort port;
    private final RiskRegistry risks;
    private final String resource;
    private final OtherLedgers signs;
    private final String connectedSign;
    private final String lockingSign;

    private long nextCheckNanos;
    private volatile boolean takesLocks;
    private volatile String warning = "";

    OtherLedgerCheck(AgentPort port, ResourceName resource, OtherLedgers signs) {
        this.port = port;
        this.risks = RiskRegistry.of(port.risks());
        this.resource = resource.value();
        this.signs = signs;
        this.connectedSign = "ledger/" + resource + "/" + port.clientName();
        this.lockingSign = "locks/" + resource + "/" + port.clientName();
        this.nextCheckNanos = port.host().nanoTime();
    }

    static boolean appliesTo(AgentPort port) {
        return !port.ledgerFolder().isEmpty() && !port.isStandalone();
    }

    /** Returns what another connected instance means for transactions over several resources; empty if nothing. */
    String warning() {
        return warning;
    }

    /** Whether this ledger grants locks, so that its signs have to be renewed even while its agent is idle. */
    boolean takesLocks() {
        return takesLocks;
    }

    /** Renews this ledger's signs, which end with a broken connection. Agent thread only. */
    void runIfDue(GroupId own) {
        long nowNanos = port.host().nanoTime();
        if (nowNanos - nextCheckNanos < 0) {
            return;
        }
        nextCheckNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS);
        try {
            Sighting other = signs.announce(connectedSign, own);
            updateWarning(other.found() && risks.hasSeveralResources());
            if (takesLocks && signs.claim(lockingSign, own).found()) {
                takesLocks = false;
            } else if (other.equals(Sighting.NONE)) {
                risks.withdraw(RISK, resource);
            }
        } catch (SQLException failed) {
            LOG.debug("resource {} could not be checked for other ledgers", resource, failed);
        }
    }

    private void updateWarning(boolean needed) {
        if (!needed) {
            warning = "";
        } else if (warning.isEmpty()) {
            warning = "another ledger of " + port.clientName() + " is connected to this database. If an instance is"
                    + " killed and its ledger's folder is lost, a transaction can stay half committed until an operator"
                    + " finishes it. Give all instances one group (nemcon.group, or NemconConfig.group), or keep each"
                    + " ledger's folder on a disk that outlives its instance";
            LOG.warn("resource {}: {}", resource, warning);
        }
    }

    /**
     * Asks the database, until one call has passed.
     *
     * @throws io.nemcon.client.risk.RiskRefusedException if another instance is connected
     */
    void beforeLock() {
        if (takesLocks) {
            return;
        }
        try {
            requireNoOtherInstance();
            takesLocks = true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt(); // That ends the wait for the lock too, and the next attempt asks again.
        }
    }

    private void requireNoOtherInstance() throws InterruptedException {
        Sighting other = claimSigns();
        boolean unanswered = !other.obstacle().isEmpty();
        if (other.found() || (unanswered && risks.refused(RISK, resource) != null)) {
            risks.check(
                    RISK,
                    resource,
                    "another instance of " + port.clientName() + " is connected to this database with an embedded"
                            + " ledger of its own, so both would get the same locks and deliver the same messages");
        } else if (unanswered) {
            risks.notChecked(RISK, resource, other.obstacle());
        } else {
            risks.withdraw(RISK, resource);
        }
    }

    private Sighting claimSigns() throws InterruptedException {
        try {
            GroupId own = new CoordinatorCalls(port).queryGroupId();
            Sighting other = signs.claim(connectedSign, own);
            return other.equals(Sighting.NONE) ? signs.claim(lockingSign, own) : other;
        } catch (SQLException | GroupUnreachableException failed) {
            return new Sighting(false, JdbcPasswords.masked(String.valueOf(failed.getMessage())));
        }
    }
}
