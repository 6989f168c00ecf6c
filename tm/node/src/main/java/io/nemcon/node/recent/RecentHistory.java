package io.nemcon.node.recent;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Applied;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.log.LogState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** The newest events in transactions, elections, and what has changed. Apply thread only, except {@link #changes}. */
public final class RecentHistory {

    private static final int ELECTIONS_MAX = 20;

    private final RecentCommands commands;
    private final Changes changes = new Changes();
    private final Deque<ElectionSeen> elections = new ArrayDeque<>();

    /** @param eventsMax limit of the events that are remembered; with 0 none are */
    public RecentHistory(int eventsMax) {
        this.commands = new RecentCommands(eventsMax);
    }

    /** Takes an entry that was applied, and its bytes, which nobody may change afterwards. */
    public void applied(long index, long timeMs, Entry entry, byte[] bytes, Applied applied) {
        changes.applied(index, entry, applied.effects());
        commands.applied(timeMs, entry, bytes, applied.results());
        changes.decisions().applied(timeMs, entry.commands(), applied.results());
    }

    /** Called when a snapshot has replaced the ledger: anything may have changed. */
    public void restored(long index) {
        changes.all(index);
        changes.decisions().clear();
    }

    /** Takes the node's new role and leader. */
    public void follow(LogState state, long nowMs) {
        changes.members();
        ElectionSeen last = elections.peekFirst();
        boolean known =
                last != null && last.term() == state.term() && last.leader().equals(state.leader());
        if (state.leader().isEmpty() || known) {
            return;
        }
        elections.addFirst(new ElectionSeen(nowMs, state.term(), state.leader()));
        if (elections.size() > ELECTIONS_MAX) {
            elections.removeLast();
        }
    }

    /** Returns the elections that this node has seen, the newest first. */
    public List<ElectionSeen> elections() {
        return List.copyOf(elections);
    }

    /**
     * Returns what is remembered of a transaction, the oldest first.
     *
     * @param names returns the name of a session; empty if it is not known
     */
    public List<TransactionEvent> eventsOf(Gtrid gtrid, Function<SessionId, String> names) {
        return commands.eventsOf(gtrid, names);
    }

    /**
     * Returns what is remembered of a transaction. A branch whose report is no longer remembered gets an event without a
     * time, so that all its databases can still be named.
     */
    public List<TransactionEvent> eventsOf(Gtrid gtrid, Ledger ledger) {
        List<TransactionEvent> events = new ArrayList<>(eventsOf(gtrid, ledger::nameOf));
        for (ResourceName finished : ledger.finishedResources(gtrid)) {
            if (events.size() < TransactionEvent.EVENTS_MAX
                    && events.stream().noneMatch(event -> event.resource().equals(finished.value()))) {
                events.add(new TransactionEvent(
                        TransactionEvent.What.FINISHED,
                        0,
                        gtrid.session(),
                        "",
                        finished.value(),
                        Outcome.PENDING,
                        Reason.NONE));
            }
        }
        return events;
    }

    public Changes changes() {
        return changes;
    }
}
