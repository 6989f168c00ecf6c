package io.nemcon.torture.app;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.database.BankLogin;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that one incarnation of an app gets at its start. Immutable.
 *
 * @param name of this incarnation: the app's name, a dot, and the incarnation's number
 * @param endpoints of the coordinator nodes, {@code host:port}, comma-separated
 * @param ledgerFolder of its embedded ledger; null if it uses the nodes
 * @param ownDataSource name of the database for which it gives Nemcon a pool of its own; empty for none
 * @param fencedIn index of the database that has the {@link FencedStore}
 * @param decidedBy who decides its transactions
 * @param threads number of working threads; 0 if it only is an agent
 * @param accounts number of accounts in each database, numbered from 1
 * @param lists the lists to work on
 * @param firstElement the first number that it appends; no other life uses numbers near it
 * @param history file that it creates for its history
 */
public record IncarnationConfig(
        String name,
        String endpoints,
        @Nullable Path ledgerFolder,
        BankLogin first,
        BankLogin second,
        @Nullable BankLogin third,
        String ownDataSource,
        int fencedIn,
        DecidedBy decidedBy,
        int threads,
        int accounts,
        Lists lists,
        long firstElement,
        Path history) {

    /** Returns the logins for all databases, in the order in which their rows are locked. */
    List<BankLogin> logins() {
        return third == null ? List.of(first, second) : List.of(first, second, third);
    }
}
