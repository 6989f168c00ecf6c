package io.nemcon.core.deadlock;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The lock waits in one database server.
 *
 * @param server see {@link LockHolder.Connection}
 * @param started the second in which the server was started; 0 if connections need not be checked against it
 * @param blockers the direct blockers of each connection that waits
 */
public record ServerWaits(String server, long started, Map<Long, List<LockHolder>> blockers) {

    /**
     * Follows the waits of a connection to the holders that do not wait in this server. Those in between can't go on
     * anyway, and rolling back one that merely stands in the same queue would free nothing. A cycle inside the server
     * leads to no holder, and so is left to the server's own deadlock detection.
     */
    public List<LockHolder> finalBlockersOf(long connection) {
        List<LockHolder> found = new ArrayList<>();
        Set<LockHolder> seen = new HashSet<>();
        Deque<LockHolder> open = new ArrayDeque<>(blockers.getOrDefault(connection, List.of()));
        while (!open.isEmpty() && found.size() < WaitReport.ITEMS_MAX) {
            LockHolder next = open.remove();
            if (!seen.add(next)) {
                continue;
            }
            List<LockHolder> further = next instanceof LockHolder.Connection one ? blockers.get(one.id()) : null;
            if (further == null) {
                found.add(next);
            } else {
                open.addAll(further);
            }
        }
        return found;
    }
}
