package io.nemcon.torture;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Work that is still unfinished some time after the healing; there should be none. Immutable.
 *
 * @param idle apps that committed nothing more once all was healed
 * @param prepared names of branches that are still prepared, by database, the first one's first
 * @param hidden branches that a database listed only after a restart; these are allowed
 * @param unfinished decided transactions of which not every branch is reported finished
 * @param incidents open incidents, which wait for a person
 * @param locks locks that are held or waited for though nobody works any more
 */
record Aftermath(
        List<String> idle,
        Map<String, List<String>> prepared,
        int hidden,
        int unfinished,
        int incidents,
        List<String> locks) {

    Aftermath {
        idle = List.copyOf(idle);
        locks = List.copyOf(locks);
        prepared = Collections.unmodifiableMap(new LinkedHashMap<>(prepared));
    }

    /** Returns this, with the hidden branches of an earlier round that left nothing else. */
    Aftermath after(Aftermath earlier) {
        return new Aftermath(idle, prepared, hidden + earlier.hidden, unfinished, incidents, locks);
    }

    int preparedLeft() {
        return count(prepared);
    }

    static int count(Map<String, List<String>> prepared) {
        return prepared.values().stream().mapToInt(List::size).sum();
    }

    boolean isNothing() {
        return idle.isEmpty() && preparedLeft() == 0 && unfinished == 0 && incidents == 0 && locks.isEmpty();
    }
}
