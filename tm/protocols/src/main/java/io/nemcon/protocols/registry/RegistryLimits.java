package io.nemcon.protocols.registry;

/** The limits on the instances of Eureka's clients, and on those of Consul's. */
public final class RegistryLimits {
    /** Characters that are kept of one registration. */
    static final int REGISTRATION_LENGTH_MAX = 8 * 1024;

    /** Estimated memory of all instances of one protocol in the ledger. */
    static final int REGISTRATION_BYTES_MAX = 64 * 1024 * 1024;

    /** Requests that wait for the leader at one node. */
    static final int FORWARDED_REQUESTS_MAX = 2_000;

    private RegistryLimits() {}
}
