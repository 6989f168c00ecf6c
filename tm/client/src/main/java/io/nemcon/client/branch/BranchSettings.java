package io.nemcon.client.branch;

/**
 * What a transaction asks of each of its JDBC branches when that begins.
 *
 * @param isolation a level of {@link java.sql.Connection}, or {@link #DEFAULT_ISOLATION}
 * @param readOnly whether the driver is told that the branch only reads
 */
public record BranchSettings(int isolation, boolean readOnly) {

    /** Leaves the isolation level as the data source has it. */
    public static final int DEFAULT_ISOLATION = -1;

    /** Changes nothing. */
    public static final BranchSettings DEFAULTS = new BranchSettings(DEFAULT_ISOLATION, false);
}
