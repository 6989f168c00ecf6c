package io.nemcon.torture.check;

import io.nemcon.core.id.Gtrid;
import io.nemcon.torture.history.Invocation;
import java.util.List;
import java.util.Map;

/**
 * The data of one database at one time. Immutable.
 *
 * @param transfers the amount of each transfer row
 * @param lists the elements of each list, by its name
 */
public record Contents(String database, long money, Map<Gtrid, Long> transfers, Map<String, List<Long>> lists) {

    public Contents {
        transfers = Map.copyOf(transfers);
        lists = Map.copyOf(lists);
    }

    /** Whether any effect of this transaction is in it. */
    boolean has(Invocation transaction) {
        return transfers.containsKey(transaction.gtrid())
                || transaction.ops().stream()
                        .anyMatch(op -> op.appended() != null && list(op.list()).contains(op.appended()));
    }

    List<Long> list(String name) {
        return lists.getOrDefault(name, List.of());
    }
}
