package io.nemcon.seata.load;

import java.util.Arrays;
import java.util.Locale;

/** What the called services do in a transaction. The caller always writes a row. */
enum Workload {
    WRITES("services", "/transfer?fail=false"),
    READS("services-read", "/review");

    private final String reportName;
    private final String path;

    Workload(String reportName, String path) {
        this.reportName = reportName;
        this.path = path;
    }

    static Workload of(String label) {
        return Arrays.stream(values())
                .filter(workload -> workload.toString().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no workload '" + label + "'; choose among " + Arrays.toString(values())));
    }

    /** Returns its name for {@code nemcon bench report}. */
    String reportName() {
        return reportName;
    }

    /** Returns the request that the first service gets. */
    String path() {
        return path;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
