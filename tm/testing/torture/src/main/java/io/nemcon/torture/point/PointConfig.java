package io.nemcon.torture.point;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.database.BankLogin;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a {@link PointApp}. Immutable.
 *
 * @param endpoints of the coordinator nodes, {@code host:port}, comma-separated
 * @param ledgerFolder of its embedded ledger; null if it uses the nodes
 * @param hasAgent whether it registers as an agent of the two databases
 * @param joins whether it joins transactions of others
 * @param joinsAt port of the process that does
 * @param decidedBy who decides its transactions
 * @param redoFolder folder in which its agent keeps the redo log of the second database, if that has an undo log
 */
public record PointConfig(
        String name,
        String endpoints,
        @Nullable Path ledgerFolder,
        BankLogin first,
        BankLogin second,
        boolean hasAgent,
        boolean joins,
        int joinsAt,
        DecidedBy decidedBy,
        Path redoFolder) {}
