package io.nemcon.torture.check;

import io.nemcon.core.id.Gtrid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The content of the databases when nothing changes them any more. Immutable.
 *
 * @param transfers gtrids of the transfer rows, one set for each database
 * @param lists final elements of each list, by its name
 */
public record Found(long moneyBefore, long moneyAfter, List<Set<Gtrid>> transfers, Map<String, List<Long>> lists) {

    public Found {
        transfers = transfers.stream().map(Set::copyOf).toList();
        Map<String, List<Long>> copy = new LinkedHashMap<>();
        lists.forEach((name, elements) -> copy.put(name, List.copyOf(elements)));
        lists = Map.copyOf(copy);
    }

    /** Combines the data of all databases. */
    public static Found of(long moneyBefore, List<Contents> databases) {
        Map<String, List<Long>> lists = new LinkedHashMap<>();
        databases.forEach(one -> lists.putAll(one.lists()));
        return new Found(
                moneyBefore,
                databases.stream().mapToLong(Contents::money).sum(),
                databases.stream().map(one -> one.transfers().keySet()).toList(),
                lists);
    }
}
