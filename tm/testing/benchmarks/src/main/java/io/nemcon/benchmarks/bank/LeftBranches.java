package io.nemcon.benchmarks.bank;

import io.nemcon.core.text.Plurals;
import io.nemcon.harness.database.BankDatabases;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Branches that a killed application left prepared in two databases. */
public final class LeftBranches {

    private static final Duration TELL_EVERY = Duration.ofSeconds(15);
    private static final long POLL_MS = 5;
    private static final long NANOS_A_MILLI = 1_000_000;

    private LeftBranches() {}

    /**
     * Waits until none is prepared any more.
     *
     * @return how long after the kill that was, in milliseconds; null if it took longer than this
     */
    public static @Nullable Long awaitNone(
            BankDatabases databases, long killedNs, Duration maxWait, Consumer<String> talk)
            throws SQLException, InterruptedException {
        long tellNs = killedNs + TELL_EVERY.toNanos();
        for (int left = databases.prepared(); left > 0; left = databases.prepared()) {
            long nowNs = System.nanoTime();
            if (nowNs - killedNs > maxWait.toNanos()) {
                return null;
            }
            if (nowNs > tellNs) {
                talk.accept(String.format(
                        Locale.ROOT,
                        "%s prepared %d s after the kill",
                        Plurals.count(left, "branch is", "branches are"),
                        Duration.ofNanos(nowNs - killedNs).toSeconds()));
                tellNs = nowNs + TELL_EVERY.toNanos();
            }
            Thread.sleep(POLL_MS);
        }
        return (System.nanoTime() - killedNs) / NANOS_A_MILLI;
    }
}
