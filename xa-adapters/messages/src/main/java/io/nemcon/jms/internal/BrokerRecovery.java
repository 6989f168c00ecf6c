package io.nemcon.jms.internal;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.XaRecoverableResource;
import jakarta.jms.XAConnectionFactory;
import org.jspecify.annotations.Nullable;

/** Makes a broker known to an agent, which ends there what killed applications left prepared. */
public final class BrokerRecovery {

    private BrokerRecovery() {}

    /**
     * Returns the broker as an agent needs it. It connects when the agent first looks, so the broker need not be there
     * yet.
     *
     * @param name the broker's name in the group
     * @param user null to log in as the factory's own settings say
     * @throws IllegalArgumentException if the name has another length or other characters than names may have
     */
    public static RecoverableResource of(
            String name, XAConnectionFactory broker, @Nullable String user, @Nullable String password) {
        return new XaRecoverableResource(name, () -> new BrokerSession(broker, user, password));
    }
}
