package io.nemcon.core.ledger;

import io.nemcon.core.id.SessionId;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.RandomAccess;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The agents of one resource, in order. A resource may have thousands, so membership is tested without a search. */
final class AgentList extends AbstractList<SessionId> implements RandomAccess {

    private final List<SessionId> inOrder = new ArrayList<>();

    /** The same sessions. Never iterated. */
    private final Set<SessionId> members = new HashSet<>();

    @Override
    public SessionId get(int place) {
        return inOrder.get(place);
    }

    @Override
    public int size() {
        return inOrder.size();
    }

    @Override
    public boolean contains(@Nullable Object agent) {
        return members.contains(agent);
    }

    @Override
    public int indexOf(@Nullable Object agent) {
        return contains(agent) ? inOrder.indexOf(agent) : -1;
    }

    @Override
    public void add(int place, SessionId agent) {
        inOrder.add(place, agent);
        members.add(agent);
    }

    @Override
    public SessionId remove(int place) {
        SessionId removed = inOrder.remove(place);
        members.remove(removed);
        return removed;
    }

    @Override
    public boolean remove(@Nullable Object agent) {
        return members.remove(agent) && inOrder.remove(agent);
    }
}
