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
     * Whether a person may have to look: a broker can't prove a commit that the group does not know of when the
     * application dies.
     */
    boolean mayStayUnproved() {
        boolean withBroker = role == BesideRole.CONSUMER || role == BesideRole.SENDER;
        return withBroker
                && decidedBy == DecidedBy.GROUP
                && (point == CrashPoint.CLIENT_BEFORE_COMMIT
                        || point == CrashPoint.CLIENT_COMMITTED
                        || point == CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED);
    }

    @Override
    public String toString() {
        return name();
    }
}
