package io.nemcon.torture.plan;

import java.util.List;
import java.util.stream.Stream;

/**
 * The names of all participants in a run. Immutable.
 *
 * @param apps the apps that run transactions
 * @param agent a process without transactions, so that there mostly is one to finish what others left behind;
 *     empty if there is none
 */
public record ProcessNames(List<String> nodes, List<String> apps, String agent, List<String> databases) {

    /** The name of PgBouncer, in a set-up that has it. */
    public static final String POOLER = "pgbouncer";

    public ProcessNames {
        nodes = List.copyOf(nodes);
        apps = List.copyOf(apps);
        databases = List.copyOf(databases);
    }

    static ProcessNames withThreeDatabases() {
        ProcessNames usual = usual();
        return new ProcessNames(usual.nodes, usual.apps, usual.agent, List.of("bank-a", "bank-b", "bank-c"));
    }

    /** Three nodes, two apps and an agent, two databases. */
    public static ProcessNames usual() {
        return new ProcessNames(
                List.of("tm-1", "tm-2", "tm-3"), List.of("app-1", "app-2"), "agent", List.of("bank-a", "bank-b"));
    }

    /** One app that has the ledger, and two databases. */
    static ProcessNames embedded() {
        return new ProcessNames(List.of(), List.of("app-1"), "", usual().databases);
    }

    /** Returns the apps, and then the agent if there is one. */
    public List<String> clients() {
        return agent.isEmpty()
                ? apps
                : Stream.concat(apps.stream(), Stream.of(agent)).toList();
    }
}
