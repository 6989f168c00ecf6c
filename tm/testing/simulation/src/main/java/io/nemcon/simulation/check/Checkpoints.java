package io.nemcon.simulation.check;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Topics;
import io.nemcon.simulation.log.SimLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The state according to the log at regular intervals, kept until replicas have applied as many entries. */
final class Checkpoints {

    /** A sequence that no session reaches, so that its transaction is undecided. */
    private static final long NEVER_BEGUN = 1L << 40;

    private record Reading(
            Map<SessionId, Standing> sessions,
            Map<ResourceName, Set<SessionId>> agents,
            List<RegisteredInstance> instances) {}

    private final LoggedDecisions decisions;
    private final Map<Integer, Reading> byEntries = new HashMap<>();
    private int entries;

    Checkpoints(LoggedDecisions decisions) {
        this.decisions = decisions;
    }

    /** Called after each entry. */
    void read() {
        entries++;
        if (entries % SimLog.STATE_EVERY == 0) {
            byEntries.put(entries, now());
        }
    }

    private Reading now() {
        return new Reading(
                decisions.standing(),
                decisions.resources().agents(),
                decisions.instances().all());
    }

    /** Describes how a replica's sessions differ from the log's after this many entries; empty if they do not. */
    String wrongSession(int applied, Ledger replica) {
        Reading reading = byEntries.get(applied);
        return reading == null ? "" : wrongSession(reading, replica);
    }

    /** The same for agents. */
    String wrongAgent(int applied, Ledger replica) {
        Reading reading = byEntries.get(applied);
        return reading == null ? "" : wrongAgent(reading, replica);
    }

    /** The same for instances of services. */
    String wrongInstance(int applied, Ledger replica) {
        Reading reading = byEntries.get(applied);
        return reading == null ? "" : wrongInstance(reading, replica);
    }

    /** The same for a replica that has applied all entries. */
    String wrongSession(Ledger replica) {
        return wrongSession(now(), replica);
    }

    String wrongAgent(Ledger replica) {
        return wrongAgent(now(), replica);
    }

    String wrongInstance(Ledger replica) {
        return wrongInstance(now(), replica);
    }

    private static String wrongInstance(Reading reading, Ledger replica) {
        List<RegisteredInstance> there = replica.stateOf(Topics.services("")).stream()
                .map(change -> ((Change.InstanceChanged) change).instance())
                .toList();
        return there.equals(reading.instances())
                ? ""
                : "instances are " + there + " there, and " + reading.instances() + " by the log";
    }

    private static String wrongSession(Reading reading, Ledger replica) {
        for (Map.Entry<SessionId, Standing> session : reading.sessions().entrySet()) {
            Standing there = standing(replica, session.getKey());
            boolean either = session.getValue() == Standing.ENDED_OR_FORGOTTEN && there != Standing.ALIVE;
            if (there != session.getValue() && !either) {
                return session.getKey() + " is " + there + " there, and " + session.getValue() + " by the log";
            }
        }
        return "";
    }

    private static Standing standing(Ledger replica, SessionId session) {
        if (replica.isAlive(session)) {
            return Standing.ALIVE;
        }
        Gtrid any = new Gtrid(Objects.requireNonNull(replica.group()), replica.incarnation(), session, NEVER_BEGUN);
        return replica.outcome(any) == Outcome.FORGOTTEN ? Standing.FORGOTTEN : Standing.ENDED;
    }

    private static String wrongAgent(Reading reading, Ledger replica) {
        Map<ResourceName, Set<SessionId>> there = new HashMap<>();
        Answer.Status status = (Answer.Status) replica.answer(new Query.Status());
        status.resources().forEach(one -> there.put(one.resource(), new HashSet<>(one.agents())));
        return there.equals(reading.agents())
                ? ""
                : "agents are " + there + " there, and " + reading.agents() + " by the log";
    }
}
