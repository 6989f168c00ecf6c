package io.nemcon.core.ledger;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.SessionKind;
import java.util.List;

/**
 * Keeps the agents of one resource in the order that {@link Resources} describes. An agent belongs before the first one
 * of a later rank. The list is sorted by rank unless ranks have changed, which they do when the ledger's version is
 * raised. While it is sorted, a registration does not walk it.
 */
record AgentRanking(Ledger ledger, Resources.Resource resource) {

    /** Adds the agent, or moves it forward if its rank allows that now. */
    void register(SessionId agent, long number) {
        List<SessionId> agents = resource.agents;
        boolean known = agents.contains(agent);
        int rankBefore = rank(agent);
        resource.words.put(agent.index(), number);
        int rank = rank(agent);
        if (known && rank != rankBefore) {
            resource.sortedInVersion = 0;
        }
        if (!known) {
            agents.add(isSorted() ? placeInSorted(rank) : place(rank), agent);
        } else if (!isSorted()) {
            int before = agents.indexOf(agent);
            int place = place(rank);
            if (place < before) {
                agents.add(place, agents.remove(before));
            }
        }
    }

    /** Whether the session is an agent, and would not become the active one by registering again. */
    boolean isRegistered(SessionId agent) {
        return resource.agents.contains(agent) && rank(agent) >= rank(resource.agents.get(0));
    }

    private boolean isSorted() {
        if (resource.sortedInVersion == ledger.version) {
            return true;
        }
        for (int place = 1; place < resource.agents.size(); place++) {
            if (rank(resource.agents.get(place - 1)) > rank(resource.agents.get(place))) {
                return false;
            }
        }
        resource.sortedInVersion = ledger.version;
        return true;
    }

    private int place(int rank) {
        int place = 0;
        while (place < resource.agents.size() && rank(resource.agents.get(place)) <= rank) {
            place++;
        }
        return place;
    }

    /** Returns the same as {@link #place}, by binary search. */
    private int placeInSorted(int rank) {
        int low = 0;
        int high = resource.agents.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (rank(resource.agents.get(middle)) <= rank) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int rank(SessionId agent) {
        Session session = ledger.sessions.find(agent);
        int rank = session != null && session.kind == SessionKind.AGENT ? 0 : 1;
        boolean leavesSomeAlone = ledger.version >= LedgerVersions.WITH_RANKED_AGENTS && !resource.knowsDeciders(agent);
        return leavesSomeAlone ? rank + 2 : rank;
    }
}
