package io.nemcon.core.recovery;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prepared branches of transactions that a database may have decided. None is touched before the group knows that
 * database's answer. Not thread-safe.
 */
final class DoubtfulBranches {

    /** Witness checks that are quick enough to be made while a branch waits. */
    static final int CHECKS_WHILE_WAITING_MAX = 20;

    /** Rounds in a row that may postpone their witness checks: the deciding database may be away for long. */
    static final int ROUNDS_POSTPONED_MAX = 10;

    private record Prepared(Listed branch, boolean ownerAlive) {}

    private final List<Prepared> prepared = new ArrayList<>();
    private final Map<Gtrid, DeciderTag> doubtful = new LinkedHashMap<>();
    private final Map<Gtrid, Outcome> settled = new HashMap<>();

    private int roundsPostponed;

    void beginRound() {
        prepared.clear();
        doubtful.clear();
        settled.clear();
    }

    void add(Listed branch, boolean ownerAlive) {
        prepared.add(new Prepared(branch, ownerAlive));
        doubtful.put(branch.known().gtrid(), branch.decider());
    }

    /** Returns the step that has the databases asked; empty if nothing is in doubt. */
    List<RecoveryStep> question() {
        return doubtful.isEmpty()
                ? List.of()
                : List.of(new RecoveryStep.Settle(List.copyOf(doubtful.keySet()), List.copyOf(doubtful.values())));
    }

    /** Takes the answers to {@link #question}, in the same order; returns the commits and rollbacks that follow. */
    List<RecoveryStep> settled(List<Outcome> outcomes) {
        int next = 0;
        for (Gtrid gtrid : doubtful.keySet()) {
            settled.put(gtrid, outcomes.get(next++));
        }
        List<RecoveryStep> commands = new ArrayList<>();
        for (Prepared one : prepared) {
            Outcome outcome = settled.get(one.branch.known().gtrid());
            if (outcome == Outcome.COMMITTED) {
                commands.add(new RecoveryStep.Commit(one.branch, one.ownerAlive));
            } else if (outcome == Outcome.ABORTED) {
                commands.add(new RecoveryStep.Rollback(one.branch, one.ownerAlive));
            }
        }
        return commands;
    }

    /**
     * Returns the branches of ended sessions that wait for a database's answer: the group wakes the agent when it has
     * come.
     */
    List<Listed> waiting() {
        return prepared.stream()
                .filter(one -> !one.ownerAlive && settled.get(one.branch.known().gtrid()) == Outcome.PENDING)
                .map(Prepared::branch)
                .toList();
    }

    /**
     * Returns whether this many witness checks should be left to a later round. A killed application leaves one for
     * each commit of its last second, and the branches that wait would keep their locks until all are made.
     */
    boolean postpone(int checks) {
        if (waiting().isEmpty()) {
            roundsPostponed = 0;
            return false;
        }
        if (checks <= CHECKS_WHILE_WAITING_MAX || roundsPostponed >= ROUNDS_POSTPONED_MAX) {
            return false;
        }
        roundsPostponed++;
        return true;
    }
}
