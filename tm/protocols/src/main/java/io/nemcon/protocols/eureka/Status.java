package io.nemcon.protocols.eureka;

import io.nemcon.core.protocol.Health;
import io.nemcon.protocols.http.RefusedException;
import io.nemcon.protocols.registry.Listed;
import java.util.List;

/** The status of an instance in Eureka's protocol. */
enum Status {
    UP(Health.UP),
    DOWN(Health.DOWN),
    STARTING(Health.DOWN),
    OUT_OF_SERVICE(Health.DRAINING),
    /** Eureka's clients do not call such an instance. As an override it means that there is none. */
    UNKNOWN(Health.DOWN);

    private final Health health;

    Status(Health health) {
        this.health = health;
    }

    static Status parse(String text) {
        for (Status status : values()) {
            if (status.name().equalsIgnoreCase(text)) {
                return status;
            }
        }
        throw RefusedException.badRequest("the status '" + text + "' is none of " + List.of(values()));
    }

    /** Returns the status of an instance of another protocol. */
    static Status of(Listed listed) {
        if (listed.usable()) {
            return UP;
        }
        return switch (listed.instance().health()) {
            case DRAINING -> OUT_OF_SERVICE;
            case DOWN -> DOWN;
            case UP, UNKNOWN -> UNKNOWN;
        };
    }

    Health health() {
        return health;
    }
}
