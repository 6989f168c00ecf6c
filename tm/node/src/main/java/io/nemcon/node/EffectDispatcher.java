package io.nemcon.node;

import static io.nemcon.core.id.ForeignText.shown;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Effect;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.host.Host;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Carries out the effects of applied entries: leases, notifications for the processes concerned, log messages for
 * operators. Apply thread only.
 */
record EffectDispatcher(
        Host host,
        LeaderDuties duties,
        JoinedCommits joinedCommits,
        PhaseTwoWaits phaseTwo,
        Attachments attachments,
        DeferrableCommands timeout,
        RoutineLog routine) {

    private static final Logger LOG = LoggerFactory.getLogger(EffectDispatcher.class);

    private static final String HOW_TO_RESOLVE_EMBEDDED = ". nemcon.incidents().open() says what to do, and so does"
            + " /actuator/nemconincidents in Spring Boot; see"
            + " docs/operations/incidents.md#with-an-embedded-ledger";

    /**
     * Carries out the effects of one entry. Sends lock grants first: their callers are blocked. Effects on the same
     * claim keep their order, because those in an entry come after its grant.
     */
    void carryOut(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.LockGranted granted) {
                tellOfLock(granted.session(), granted.claim(), LockNews.Kind.GRANTED, granted.token());
            }
        }
        effects.forEach(this::carryOut);
    }

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.SessionOpened opened -> {
                if (duties.leading()) {
                    duties.leases()
                            .grant(opened.session(), TimeUnit.MILLISECONDS.toNanos(opened.ttlMs()), host.nanoTime());
                }
            }
            case Effect.SessionEnded ended -> {
                duties.leases().ended(ended.session());
                attachments.tell(ended.session(), listener -> listener.sessionEnded(ended.session()));
                attachments.detach(ended.session());
                routine.log(LOG, "session {} ended: {}", ended.session(), ended.reason());
            }
            case Effect.JoinedDecided decided -> {
                if (duties.leading()) {
                    phaseTwo.decided(decided, joinedCommits.causeOf(decided));
                }
                joinedCommits.decided(decided);
                decided.joins()
                        .forEach(session -> attachments.tell(
                                session, listener -> listener.joinedDecided(decided.gtrid(), decided.outcome())));
            }
            case Effect.AgentWanted wanted -> {
                List<ResourceName> resources = wanted.resources();
                attachments.tell(wanted.agent(), listener -> listener.agentWanted(resources));
            }
            case Effect.LockWanted wanted -> timeout.applied(wanted);
            case Effect.LockAskedBack asked ->
                asked.holders()
                        .forEach(holder -> tellOfLock(holder.session(), holder.claim(), LockNews.Kind.ASKED_BACK, 0));
            case Effect.LockForced forced -> {
                tellOfLock(forced.session(), forced.claim(), LockNews.Kind.LOST, 0);
                warn(
                        "operator {} forcibly released lock {}, which session {} held: {}",
                        shown(forced.who()),
                        shown(forced.lock().value()),
                        forced.session(),
                        shown(forced.why()));
            }
            case Effect.IncidentOpened opened -> {
                Answer.IncidentInfo incident = opened.incident();
                warn(
                        "incident {} on resource {}: {} {}: {}{}",
                        incident.incident(),
                        incident.resource(),
                        incident.kind(),
                        shown(incident.branch()),
                        shown(incident.evidence()),
                        routine.embedded() ? HOW_TO_RESOLVE_EMBEDDED : "");
            }
            case Effect.IncidentClosed closed ->
                warn(
                        "incident {} on resource {} was closed by {}: {}",
                        closed.incident().incident(),
                        closed.incident().resource(),
                        shown(closed.closing().who()),
                        shown(closed.closing().why()));
            case Effect.TransactionResolved resolved ->
                warn(
                        "operator {} decided {} for tx {}: {}",
                        shown(resolved.who()),
                        resolved.decision(),
                        resolved.gtrid(),
                        shown(resolved.why()));
            case Effect.ResourceRemoved removed ->
                warn(
                        "operator {} removed resource {}, with {}: {}",
                        shown(removed.who()),
                        removed.resource(),
                        Plurals.count(removed.branches(), "unfinished branch", "unfinished branches"),
                        shown(removed.why()));
            case Effect.LockGranted _ -> {} // reported before all others
            case Effect.Changed _ -> {} // LedgerNode passes it to the watchers
        }
    }

    /** An embedded ledger applies its log again at each start, before it leads. */
    private void warn(String message, Object... arguments) {
        boolean isReplay = routine.embedded() && !duties.leading();
        LOG.atLevel(isReplay ? Level.DEBUG : Level.WARN).log(message, arguments);
    }

    private void tellOfLock(SessionId session, long claim, LockNews.Kind kind, long token) {
        attachments.tell(session, listener -> listener.lockNews(new LockNews(session, claim, kind, token)));
    }
}
