package io.nemcon.core.protocol;

import io.nemcon.core.id.ResourceName;
import java.util.List;
import java.util.Optional;

/** An answer about the database servers behind resources. */
public sealed interface PrimaryAnswer extends Answer {

    /** What a server is to its resource. New constants go at the end. */
    enum Role {
        /** The resource is bound to it. */
        PRIMARY,
        /** It becomes the primary unless an agent finds that the present one still accepts writes. */
        CANDIDATE,
        /** A candidate that is refused if it is found again, because the primary still accepts writes. */
        CONTESTED,
        /** It has accepted writes at the same time as the primary, or an operator has chosen another server. */
        REFUSED,
        /** It was the primary once. */
        REPLACED
    }

    /** What the ledger expects of one agent. New constants go at the end. */
    enum Duty {
        /** It has not reported since it registered, so it would not be asked. */
        ENROL,
        NONE,
        /** It has to report whether the primary still accepts writes. */
        LOOK,
        /** The same, and its answers do not count until then, because the primary has changed. */
        CATCH_UP
    }

    /**
     * One run of a database server, from its start to its end.
     *
     * @param number by which an operator chooses it
     * @param foundBy the name of the session that found it
     */
    record Server(long number, Role role, String id, String foundBy, long foundMs) {
        public Server with(Role next) {
            return new Server(number, next, id, foundBy, foundMs);
        }
    }

    /**
     * Answers {@link DeciderQuery.Servers}.
     *
     * @param bindable false if the resource is unknown, may have several primaries, or the ledger's version is too old
     * @param version changes with the servers. A report counts only if it is based on the present version
     * @param agentsAwaited how many agents have to report
     */
    record Servers(boolean bindable, long version, List<Server> servers, int agentsAwaited, Duty duty)
            implements PrimaryAnswer {

        public Servers {
            servers = List.copyOf(servers);
        }

        public Optional<Server> inRole(Role role) {
            return servers.stream().filter(server -> server.role() == role).findFirst();
        }

        /** Returns the candidate, contested or not. */
        public Optional<Server> candidate() {
            return inRole(Role.CANDIDATE).or(() -> inRole(Role.CONTESTED));
        }

        /** Returns the id of the primary; empty if there is none yet. */
        public String primaryId() {
            return inRole(Role.PRIMARY).map(Server::id).orElse("");
        }

        public boolean isRefused(String id) {
            return servers.stream()
                    .anyMatch(server ->
                            server.role() == Role.REFUSED && server.id().equals(id));
        }
    }

    /** One database under two names, of which only the first has a standalone agent. */
    record Alias(ResourceName recovered, ResourceName other) {}

    /** Answers {@link DeciderQuery.Aliases}. */
    record Aliases(List<Alias> aliases) implements PrimaryAnswer {
        public Aliases {
            aliases = List.copyOf(aliases);
        }
    }
}
