package io.nemcon.core.protocol;

/**
 * A session's request about instances. Each has a number, higher than those of all that this session sent before about
 * any instance: copies of requests overtake each other on the way, and the highest number for an instance counts. A
 * request that came too late is answered with {@link Result.NotApplicable}; if it is still meant, it is sent again with
 * a new number.
 */
public sealed interface RegistryCommand extends SessionCommand {

    long number();

    /**
     * Registers an instance, or changes it. It replaces one with the same key that an older session registered; one of
     * a newer session that is alive stays.
     */
    record Register(Instance instance, long number) implements RegistryCommand {}

    record Deregister(InstanceKey instance, long number) implements RegistryCommand {}

    record SetHealth(InstanceKey instance, Health health, long number) implements RegistryCommand {}

    /** Renews an instance: its ttl begins anew. */
    record Renew(InstanceKey instance, long number) implements RegistryCommand {}
}
