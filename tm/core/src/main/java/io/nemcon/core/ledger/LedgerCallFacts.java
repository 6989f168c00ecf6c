package io.nemcon.core.ledger;

import io.nemcon.core.calls.CallFacts;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads from a ledger what its leader needs to admit calls of services. */
public record LedgerCallFacts(Ledger ledger) implements CallFacts {

    private static final List<IncidentKind> AGAINST_COMMIT =
            List.of(IncidentKind.HEURISTIC_ROLLBACK, IncidentKind.LOST_BRANCH, IncidentKind.HEURISTIC_MIXED);
    private static final List<IncidentKind> AGAINST_ROLLBACK =
            List.of(IncidentKind.HEURISTIC_COMMIT, IncidentKind.HEURISTIC_MIXED);

    @Override
    public long index() {
        return ledger.index;
    }

    @Override
    public long term() {
        return ledger.term;
    }

    @Override
    public boolean isAlive(SessionId session) {
        return ledger.isAlive(session);
    }

    @Override
    public boolean isUndecided(Gtrid gtrid) {
        return ledger.outcome(gtrid) == Outcome.PENDING;
    }

    @Override
    public boolean isInFuture(SessionId session) {
        return new Ownership(ledger).isInFuture(session);
    }

    @Override
    public @Nullable Result refusalOfJoin(SessionId session, Gtrid gtrid, long key) {
        if (!ledger.isAlive(session)) {
            return new Result.SessionEnded(session);
        }
        Outcome outcome = ledger.outcome(gtrid);
        if (outcome != Outcome.PENDING) {
            return new Result.Decided(outcome, ledger.reason(gtrid));
        }
        return new JoinKeys(ledger).hasRightKey(new SessionCommand.Join(gtrid, key))
                ? null
                : new Result.NotApplicable();
    }

    @Override
    public List<SessionId> loggedJoins(Gtrid gtrid) {
        return ledger.joinsOf(gtrid);
    }

    @Override
    public boolean mayServeCalls(SessionId session) {
        Session known = ledger.sessions.find(session);
        return known == null || known.service.servesCalls();
    }

    @Override
    public List<SessionId> services() {
        return ledger.sessions.alive().stream()
                .filter(session -> session.service.servesCalls())
                .map(session -> session.id)
                .toList();
    }

    @Override
    public long lastServiceEndIndex() {
        return ledger.lastServiceEndIndex;
    }

    @Override
    public List<Integer> serviceHashes(SessionId session) {
        Session known = ledger.sessions.find(session);
        return known == null ? List.of() : known.service.hashes();
    }

    /** Describes an open incident about a branch that did not end as decided; empty if the transaction has none. */
    public String heuristicOutcomeOf(Gtrid gtrid) {
        if (ledger.incidents.size() == 0) {
            return "";
        }
        List<IncidentKind> contrary = ledger.outcome(gtrid) == Outcome.COMMITTED ? AGAINST_COMMIT : AGAINST_ROLLBACK;
        return ledger.incidents.openAbout(gtrid).stream()
                .filter(incident -> contrary.contains(incident.kind()))
                .findFirst()
                .map(found -> found.kind() + " in resource " + found.resource() + ", incident " + found.incident())
                .orElse("");
    }

    /** Whether locks are kept until all branches of this decided transaction are reported as finished. */
    public boolean keepsLocksFor(Gtrid gtrid) {
        return ledger.locks.areKeptFor(gtrid);
    }
}
