package io.nemcon.protocols.consul;

import java.time.Duration;

/** The limits on the requests and health checks of Consul's clients. */
final class ConsulLimits {
    static final int CHECKS_PER_INSTANCE_MAX = 8;
    static final int RUNNING_CHECKS_MAX = 256;

    /** Characters that are kept of a check's output, and of the reason for maintenance. */
    static final int OUTPUT_LENGTH_MAX = 200;

    static final Duration CHECK_INTERVAL_LEAST = Duration.ofSeconds(1);
    static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

    /** How long a critical instance stays if its check does not say so, and at the least. */
    static final Duration CRITICAL_TIMEOUT = Duration.ofDays(3);

    static final Duration CRITICAL_TIMEOUT_LEAST = Duration.ofMinutes(1);

    /** How long a blocking query waits if it does not say so, and at the most. */
    static final Duration WAIT = Duration.ofMinutes(5);

    static final Duration WAIT_LONGEST = Duration.ofMinutes(10);

    private ConsulLimits() {}
}
