package io.nemcon.core.ledger;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a request would add to the replicated state. Only requests that a memory budget may refuse have one. Rollbacks,
 * reports of finished work, agents' requests for recovery and operators' commands never do.
 *
 * @param owner see {@link LedgerUsage#byOwner}; empty if the state has none, or if the owner is not known
 */
public record Growth(StateKind kind, String owner, long bytes) {

    /** Returns the growth of the instances that the clients of another protocol have registered. */
    public static Growth ofInstances(Command.UpdateForeign.Source source, long bytes) {
        return new Growth(StateKind.INSTANCES, LedgerUsage.ownerOf(source), bytes);
    }

    /** Returns the most that a command adds to any ledger, without an owner; null if it must never be refused. */
    public static @Nullable Growth atMost(Command command) {
        if (command instanceof Command.OpenSession open) {
            return open.kind() == SessionKind.AGENT ? null : of(StateKind.SESSIONS, Footprint.ofSession(open.name()));
        }
        return command instanceof Command.FromSession request ? atMost(request.body()) : null;
    }

    private static @Nullable Growth atMost(SessionCommand body) {
        return switch (body) {
            case SessionCommand.Decide decide -> {
                boolean grows = decide.decision() == Decision.COMMIT
                        && !decide.branches().isEmpty();
                yield grows ? ofTransaction(decide.branches()) : null;
            }
            case LockCommand.Acquire acquire -> of(StateKind.LOCKS, Footprint.ofClaim(acquire.wants(), acquire.note()));
            case LockCommand.AcquireJoined joined -> atMost(joined.acquire());
            case LockCommand.Announce announce -> ofTransaction(announce.branches());
            case SessionCommand.Join _ -> of(StateKind.TRANSACTIONS, Footprint.TRANSACTION);
            case RegistryCommand.Register register ->
                of(StateKind.INSTANCES, Footprint.ofInstance(register.instance(), ""));
            case SessionCommand.OpenIncident incident -> {
                // An incident about a whole resource stops work in a restored database, and a resource has few of them.
                yield incident.branch().isEmpty()
                        ? null
                        : of(StateKind.INCIDENTS, Footprint.ofIncident(incident.branch(), incident.evidence()));
            }
            default -> null;
        };
    }

    private static Growth ofTransaction(List<?> branches) {
        return of(StateKind.TRANSACTIONS, Footprint.TRANSACTION + (long) branches.size() * Footprint.BRANCH);
    }

    private static Growth of(StateKind kind, long bytes) {
        return new Growth(kind, "", bytes);
    }

    /**
     * Returns what a command adds to this ledger; null if it must not be refused. That includes the repeat of a request
     * that was applied, and every request of a session that has ended, because their senders need the ledger's answer.
     */
    public static @Nullable Growth in(Ledger ledger, Command command) {
        Growth most = atMost(command);
        if (most == null) {
            return null;
        }
        if (command instanceof Command.OpenSession open) {
            return ledger.sessions.opened(open) == null
                    ? new Growth(most.kind, LedgerUsage.ownerOf(open.credential()), most.bytes)
                    : null;
        }
        Command.FromSession request = (Command.FromSession) command;
        Session session = ledger.sessions.find(request.header().session());
        if (session == null || !session.alive() || isAnswered(ledger, session, request)) {
            return null;
        }
        if (most.kind == StateKind.TRANSACTIONS || most.kind == StateKind.INCIDENTS) {
            return most;
        }
        long bytes = most.bytes - replacedBytes(ledger, request.body());
        return bytes > 0 ? new Growth(most.kind, LedgerUsage.ownerOf(session.credential), bytes) : null;
    }

    /** Whether the ledger already has what the request asks for, or an answer that makes it void. */
    private static boolean isAnswered(Ledger ledger, Session session, Command.FromSession request) {
        long number = request.header().number();
        if (number != RequestHeader.IDEMPOTENT
                && (number < session.acknowledged || session.results.containsKey(number))) {
            return true;
        }
        if (request.body() instanceof SessionCommand.Decide decide) {
            return ledger.outcome(decide.gtrid()) != Outcome.PENDING;
        } else if (request.body() instanceof SessionCommand.Join join) {
            return ledger.outcome(join.gtrid()) != Outcome.PENDING
                    || ledger.joins.of(join.gtrid()).contains(session.id);
        } else if (request.body() instanceof LockCommand.Announce announce) {
            return ledger.outcome(announce.gtrid()) != Outcome.PENDING || ledger.announcements.has(announce.gtrid());
        }
        return request.body() instanceof SessionCommand.OpenIncident incident && ledger.incidents.isOpen(incident);
    }

    private static long replacedBytes(Ledger ledger, SessionCommand body) {
        ServiceTable.Member there = body instanceof RegistryCommand.Register register
                ? ledger.registry.find(register.instance().key())
                : null;
        return there == null ? 0 : there.bytes();
    }
}
