package io.nemcon.wire.access;

import java.util.Locale;

/** The role of a {@link Credential}, which determines what its holder may do. */
public enum AccessRole {
    /** May do everything, including replication. */
    NODE,
    /** May read and change everything, but not replicate. */
    OPERATOR,
    /** May run its own sessions and transactions, and recover its resources. */
    APPLICATION,
    /** May read the state of the group, and change nothing. */
    READER;

    /** Whether this role may use the commands of an operator. */
    public boolean mayOperate() {
        return this == NODE || this == OPERATOR;
    }

    /** Returns the name that configuration files and messages use. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
