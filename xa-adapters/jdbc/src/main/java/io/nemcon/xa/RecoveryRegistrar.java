package io.nemcon.xa;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.Position;
import io.nemcon.agent.Position.ServerQuestion;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;

/** Registers a data source's database with the agent that recovers it. Thread-safe. */
public interface RecoveryRegistrar {

    /**
     * Registers the resource. From then on the registrar owns it, and closes it.
     *
     * @throws IllegalStateException if there is one of this name already; that one stays, and this one is not taken
     */
    void register(RecoverableResource resource);

    /** Whether a resource of this name is registered. */
    default boolean isRegistered(ResourceName name) {
        return false;
    }

    /** See {@link ParticipantAgent#onRetire}. */
    default void onRetire(ResourceName name, Runnable closeAction) {}

    /** Removes and closes the resource of this name. Does nothing if there is none. */
    void unregister(ResourceName name);

    /**
     * Asks whether work may begin in this resource; called once for each start of its server, before anything is done
     * there.
     *
     * @param position is read once the group has answered
     * @return why not; empty if it may
     * @throws SQLException if the resource does not tell its position
     */
    default String refusal(ResourceName name, Position<SQLException> position) throws SQLException {
        return "";
    }

    /** Like {@link #refusal(ResourceName, Position)}, and also refuses a copy of the database on another server. */
    default String refusal(ResourceName name, Position<SQLException> position, ServerQuestion<SQLException> server)
            throws SQLException {
        return refusal(name, position);
    }

    /** See {@link ParticipantAgent#primaryChanges}. Called before each use. */
    default long primaryChanges(ResourceName name) {
        return 0;
    }

    /**
     * Returns why this is not the database that the group knows by its name; empty if it is, or nothing is known. Asks
     * nobody, for it is called before each use.
     */
    default String otherDatabase(ResourceName name) {
        return "";
    }

    /** See {@link ParticipantAgent#suspension}. Called before each use. */
    default long suspension(ResourceName name) {
        return 0;
    }

    /** See {@link ParticipantAgent#hasEmbeddedLedger}. */
    default boolean hasEmbeddedLedger() {
        return false;
    }

    /** The registrar of the agent inside a client's process. */
    static RecoveryRegistrar of(ParticipantAgent agent) {
        return new RecoveryRegistrar() {
            @Override
            public void register(RecoverableResource resource) {
                agent.register(resource);
            }

            @Override
            public boolean isRegistered(ResourceName name) {
                return agent.vitals().stream().anyMatch(one -> one.resource().equals(name));
            }

            @Override
            public String refusal(ResourceName name, Position<SQLException> position) throws SQLException {
                return agent.refusal(name, position);
            }

            @Override
            public String refusal(
                    ResourceName name, Position<SQLException> position, ServerQuestion<SQLException> server)
                    throws SQLException {
                return agent.refusal(name, position, server);
            }

            @Override
            public long primaryChanges(ResourceName name) {
                return agent.primaryChanges(name);
            }

            @Override
            public String otherDatabase(ResourceName name) {
                return agent.otherDatabase(name);
            }

            @Override
            public long suspension(ResourceName name) {
                return agent.suspension(name);
            }

            @Override
            public boolean hasEmbeddedLedger() {
                return agent.hasEmbeddedLedger();
            }

            @Override
            public void onRetire(ResourceName name, Runnable closeAction) {
                agent.onRetire(name, closeAction);
            }

            @Override
            public void unregister(ResourceName name) {
                agent.unregister(name);
            }
        };
    }
}
