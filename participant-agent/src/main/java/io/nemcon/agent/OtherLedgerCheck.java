package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.GroupId;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a risk to an application with an embedded ledger if another ledger uses or has used one of its databases. Agent
 * thread only, except for {@link #warning}.
 */
final class OtherLedgerCheck {

    private static final Logger LOG = LoggerFactory.getLogger(OtherLedgerCheck.class);

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final RiskKind RISK = RiskKind.SHARED_EMBEDDED_LEDGER;

    private final AgentPort port;
    private final RiskRegistry risks;
    private final RecoverableResource resource;

    private long nextCheckNanos;
    private boolean hasRun;
    private volatile String warning = "";

    OtherLedgerCheck(AgentPort port, RecoverableResource resource) {
        this.port = port;
        this.risks = RiskRegistry.of(port.risks());
        this.resource = resource;
        this.nextCheckNanos = port.host().nanoTime();
    }

    /** Returns the warning; empty if no other ledger was found. */
    String warning() {
        return warning;
    }

    /** @param hasForeignBranch whether the scan has found another ledger's branch of this resource */
    void runIfDue(GroupId ownGroup, boolean hasForeignBranch) {
        long nowNanos = port.host().nanoTime();
        if (!applies() || !warning.isEmpty() || nowNanos - nextCheckNanos < 0) {
            return;
        }
        nextCheckNanos = nowNanos + INTERVAL_NANOS;
        String sign = findSignOfOtherLedger(ownGroup);
        if (sign.isEmpty() && hasForeignBranch) {
            sign = "it has left a prepared branch";
        }
        if (!sign.isEmpty()) {
            warning = "another ledger uses or has used this database (" + sign + "). An embedded ledger recovers only"
                    + " its own transactions: if an instance is killed and its ledger's folder is lost, a transaction"
                    + " can stay half committed, with its rows locked, until an operator finishes it. Locks do not"
                    + " exclude other instances either. Give all instances one group (nemcon.group, or"
                    + " NemconConfig.group), or keep each ledger's folder on a disk that outlives its instance";
            risks.report(RISK, resource.name().value(), detailOf(sign));
        }
    }

    private String findSignOfOtherLedger(GroupId ownGroup) {
        try {
            String sign = resource.signOfOtherLedger(ownGroup);
            String obstacle = resource.whyLedgersMissEachOther();
            if (sign.isEmpty() && obstacle.isEmpty()) {
                risks.withdraw(RISK, resource.name().value());
            } else if (sign.isEmpty()) {
                risks.notChecked(
                        RISK,
                        resource.name().value(),
                        "another ledger shows only by the rows of its commits, because " + obstacle);
            }
            hasRun = true;
            return sign;
        } catch (ResourceUnreachableException failed) {
            onFailure(failed);
            return "";
        }
    }

    /**
     * Throws if there is another ledger and that is refused. Otherwise it leaves this ledger's signs, so that an
     * instance which starts at the next moment finds them.
     */
    void runBeforeRegistration() {
        if (!applies() || !risks.refuses(RISK, resource.name().value())) {
            return;
        }
        String sign = "";
        try {
            GroupId ownGroup = new CoordinatorCalls(port).queryGroupId();
            sign = resource.findOtherLedger(ownGroup);
            sign = sign.isEmpty() ? resource.signOfOtherLedger(ownGroup) : sign;
        } catch (ResourceUnreachableException | GroupUnreachableException failed) {
            onFailure(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            onFailure(interrupted);
        }
        if (!sign.isEmpty()) {
            resource.close();
            risks.check(RISK, resource.name().value(), detailOf(sign));
        }
    }

    private boolean applies() {
        return !port.ledgerFolder().isEmpty() && !port.isStandalone();
    }

    private String detailOf(String sign) {
        return "another ledger uses or has used this database (" + sign + "). This ledger is in " + port.ledgerFolder()
                + ". If there is only one instance, keep that folder on a disk that outlives it. If you have given up"
                + " the other ledger on purpose, start once with " + RISK.id() + ":"
                + resource.name().value()
                + " among the accepted risks, and keep it there for seven days if that ledger has left rows";
    }

    private void onFailure(Exception failed) {
        LOG.debug("resource {} could not be checked for other ledgers", resource.name(), failed);
        if (!hasRun) {
            risks.notChecked(RISK, resource.name().value(), JdbcPasswords.masked(String.valueOf(failed.getMessage())));
        }
    }
}
