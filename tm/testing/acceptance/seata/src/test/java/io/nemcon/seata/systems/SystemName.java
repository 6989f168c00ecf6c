package io.nemcon.seata.systems;

import java.util.Arrays;
import java.util.Locale;

/** The systems that are compared. */
public enum SystemName {
    NEMCON_3NODES,
    SEATA_AT,
    SEATA_XA,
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

    /** Returns the Spring profile of its services. */
    String profile() {
        return switch (this) {
            case NEMCON_3NODES -> "nemcon";
            case SEATA_AT, SEATA_XA -> "seata";
            case LOCAL -> "local";
        };
    }

    /** Returns its name in options and reports. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
