package io.nemcon.seata.systems;

import java.util.Arrays;
import java.util.Locale;

/** The systems that are compared. */
public enum SystemName {
    NEMCON_3NODES,
    /** Three nodes, and all databases in undo mode. Like Seata's AT mode, it lets others see work before the decision. */
    NEMCON_UNDO,
    SEATA_AT,
    SEATA_XA,
    /** The server's store is a PostgreSQL server with a synchronous standby, here and in the next one. */
    SEATA_AT_HA,
    SEATA_XA_HA,
    /** The control, with three local transactions and no coordinator. */
    LOCAL;

    public static SystemName of(String label) {
        return Arrays.stream(values())
                .filter(system -> system.toString().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no system '" + label + "'; choose among " + Arrays.toString(values())));
    }

    public boolean isAtomic() {
        return this != LOCAL;
    }

    public boolean isNemcon() {
        return this == NEMCON_3NODES || this == NEMCON_UNDO;
    }

    /** Returns the Spring profile of its services. */
    String profile() {
        return switch (this) {
            case NEMCON_3NODES, NEMCON_UNDO -> "nemcon";
            case SEATA_AT, SEATA_XA, SEATA_AT_HA, SEATA_XA_HA -> "seata";
            case LOCAL -> "local";
        };
    }

    /** Returns its name in options and reports. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
