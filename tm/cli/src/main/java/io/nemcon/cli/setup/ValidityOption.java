package io.nemcon.cli.setup;

import picocli.CommandLine.Option;

/** The option for the validity of new certificates. */
final class ValidityOption {

    /** Half of the authority's validity. */
    static final int CERTIFICATE_DAYS_MAX = 1_825;

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            description = "Validity of a node's certificate, up to " + CERTIFICATE_DAYS_MAX + " days. Default: 365.")
    private int days = 365;

    int days() {
        if (days < 1 || days > CERTIFICATE_DAYS_MAX) {
            throw new IllegalArgumentException(
                    "--days must be between 1 and " + CERTIFICATE_DAYS_MAX + " (certificateDaysMax), but is " + days);
        }
        return days;
    }
}
