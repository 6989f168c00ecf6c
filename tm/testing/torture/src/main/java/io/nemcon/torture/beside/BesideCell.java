package io.nemcon.torture.beside;

import io.nemcon.client.DecidedBy;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import java.util.Locale;

/**
 * One of these cells. Immutable.
 *
 * @param point a {@link CrashPoint} or a {@link DeliveryPoint}
 * @param role who is killed there
 * @param decidedBy who decides the transaction
 */
public record BesideCell(Enum<?> point, BesideRole role, DecidedBy decidedBy) {

    /** Returns the name by which people choose it: {@code CLIENT_PREPARED/crash/broker/auto}. */
    public String name() {
        return String.join(
                "/",
                point.name(),
                Action.CRASH.word(),
                role.word(),
                decidedBy.name().toLowerCase(Locale.ROOT));
    }

    /** Whether the transaction is decided when the point is passed. */
    boolean isDecided() {
        return !(point instanceof CrashPoint of)
                || switch (of) {
                    case CLIENT_ONE_PHASE_COMMITTED,
                            CLIENT_VOTED,
                            CLIENT_DECIDED,
                            CLIENT_BEFORE_COMMIT,
                            CLIENT_COMMITTED,
                            CLIENT_BEFORE_FINISHED_REPORTED,
                            CLIENT_FINISHED_REPORTED -> true;
                    default -> false;
                };
    }

    /**
     * Whether an operator may have to check: a broker can't prove a commit that the application did not report before
     * it died. That holds for a last resource commit too, because its decision lists the broker's branch. If the group
     * decides, the broker may already commit while the database's branch is still before its commit.
     */
    boolean mayStayUnproved() {
        boolean withBroker = role == BesideRole.CONSUMER || role == BesideRole.SENDER;
        boolean brokerMayHaveCommitted = point == CrashPoint.CLIENT_COMMITTED
                || point == CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED
                || (point == CrashPoint.CLIENT_BEFORE_COMMIT && decidedBy == DecidedBy.GROUP);
        return withBroker && brokerMayHaveCommitted;
    }

    @Override
    public String toString() {
        return name();
    }
}
