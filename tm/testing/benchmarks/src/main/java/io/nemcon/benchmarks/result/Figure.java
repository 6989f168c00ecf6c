package io.nemcon.benchmarks.result;

import java.util.Locale;

/** The figures of a row. Each is named as in JSON, and says how people are shown it. */
public enum Figure {
    tps("tps", "%,.0f"),
    opsPerSec("a second", "%,.1f"),
    toFastestPeer("x peer", "%.2f"),
    toByHand("x by-hand", "%.2f"),
    toLocal("x local", "%.2f"),
    toNoFlood("x no flood", "%.2f"),
    floodPerSec("flood a second", "%,.0f"),
    p50Ms("p50 ms", "%,.3f"),
    p99Ms("p99 ms", "%,.3f"),
    cpuMsPerTx("cpu ms/tx", "%.4f"),
    applicationCpuMsPerTx("app cpu", "%.3f"),
    logCpuMsPerTx("log cpu", "%.3f"),
    databasesCpuMsPerTx("db cpu", "%.3f"),
    /** The part of the three figures above that is spent minutes or hours after the commit. */
    cleanUpCpuMsPerTx("late cpu", "%.3f"),
    /** Counted as writes to sockets, so a message that is larger than the driver's buffer counts more than once. */
    roundTripsPerTx("round trips", "%.1f"),
    allocatedKbPerTx("kB/tx", "%,.1f"),
    forcesPerTx("forces/tx", "%.3f");

    private final String heading;
    private final String format;

    Figure(String heading, String format) {
        this.heading = heading;
        this.format = format;
    }

    String heading() {
        return heading;
    }

    String shown(double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
