package io.nemcon.torture.beside;

import io.nemcon.client.DecidedBy;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import java.util.Locale;

/**
 * One test case of the crash matrix for transactions with an extra participant, such as a message broker. Immutable.
 *
 * @param point a {@link CrashPoint} or a {@link DeliveryPoint}
 * @param role the process that is killed when the point is reached
 * @param decidedBy whether the coordinator or a last resource decides the transaction
 */
public record ParticipantCell(Enum<?> point, KilledRole role, DecidedBy decidedBy) {

    /** Returns the name that {@code --cells} matches, such as {@code CLIENT_PREPARED/crash/broker/auto}. */
    public String name() {
        return String.join(
                "/",
                point.name(),
                Action.CRASH.label(),
                role.label(),
                decidedBy.name().toLowerCase(Locale.ROOT));
    }

    /** Whether the transaction is certain to commit once the crash point is reached. */
    boolean isDecidedAtCrashPoint() {
        return !(point instanceof CrashPoint crashPoint)
                || switch (crashPoint) {
                    case CLIENT_ONE_PHASE_COMMITTED,
                            CLIENT_DECIDED,
                            CLIENT_BEFORE_COMMIT,
                            CLIENT_COMMITTED,
                            CLIENT_BEFORE_FINISHED_REPORTED,
                            CLIENT_FINISHED_REPORTED -> true;
                    default -> false;
                };
    }

    @Override
    public String toString() {
        return name();
    }
}
