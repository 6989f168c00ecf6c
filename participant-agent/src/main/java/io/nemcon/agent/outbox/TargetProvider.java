package io.nemcon.agent.outbox;

import java.util.Map;

/**
 * Opens targets by their settings, for a standalone agent. Loaded by {@link java.util.ServiceLoader}, so it needs a
 * public constructor without arguments.
 */
public interface TargetProvider {

    /** The name by which a configuration chooses this kind of target, such as {@code kafka}. */
    String name();

    /**
     * Opens a target. The receiver may be unreachable at this moment.
     *
     * @throws IllegalArgumentException if the settings are wrong; the message says which, without secrets
     */
    OutboxTarget open(Map<String, String> settings);
}
