package io.nemcon.server.access;

import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.SessionCommand;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Limits an application to its own sessions and transactions, and to its resources, locks and services. The check of a command
 * returns the command to log, or throws a {@link PermissionDeniedException}.
 *
 * <p>Every application is also an agent of its resources, so it may finish and report other applications' transactions
 * as far as they concern those resources.
 *
 * <p>An abort or a report must not be refused for a part that is not allowed, because its sender would repeat it for
 * ever and its branches would stay prepared. That part is removed instead, and the agents of the resource find those
 * branches in their next scan.
 */
record ApplicationRules(Permissions may, LedgerFacts facts, SessionId sender) {

    /** Checks a command other than {@link Command.OpenSession}. */
    static Command check(Command command, Permissions may, LedgerFacts facts) {
        if (command instanceof Command.FromSession request) {
            SessionId sender = request.header().session();
            may.requireSession(sender);
            SessionCommand body = new ApplicationRules(may, facts, sender).checkRequest(request.body());
            return body.equals(request.body()) ? request : new Command.FromSession(request.header(), body);
        }
        if (command instanceof Command.EndSession end) {
            may.requireSession(end.session());
            return end;
        }
        throw new PermissionDeniedException(may.credential().denial("send the command " + command.name()));
    }

    static void check(JoinedVote vote, Permissions may) {
        may.requireSession(vote.session());
        vote.branches().forEach(branch -> may.requireResource(branch.resource()));
    }

    /** A report is denied as a whole, because a commit must not go on without the part that is not allowed. */
    static void check(CallRequest request, Permissions may) {
        may.requireSession(request.session());
        if (request instanceof CallRequest.Admit admit) {
            may.requireJoin(admit.gtrid());
        } else if (request instanceof CallRequest.Report report) {
            report.transactions().forEach(admitted -> may.requireJoin(admitted.gtrid()));
        }
    }

    /** Denies the queries that an agent sends about a resource, so that a data source does not start there. */
    static void check(Query query, Permissions may) {
        switch (query) {
            case Query.Unfinished about -> may.requireResource(about.resource());
            case RestoreQuery about -> may.requireResource(about.resource());
            case Query.Standing about -> may.requireResource(about.resource());
            case DeciderQuery.ToSettle about -> may.requireResource(about.resource());
            case DeciderQuery.ReportsOwed about -> may.requireResource(about.decider());
            case DeciderQuery.ReportsAwaited about -> may.requireResource(about.resource());
            case DeciderQuery.Servers about -> may.requireResource(about.resource());
            case DeciderQuery.Counters about -> may.requireResource(about.resource());
            case DeciderQuery.LogPosition about -> may.requireResource(about.resource());
            default -> {}
        }
    }

    private SessionCommand checkRequest(SessionCommand command) {
        return switch (command) {
            case SessionCommand.Decide decide -> decide(decide);
            case SessionCommand.Join join -> join(join);
            case SessionCommand.DescribeService _ -> command;
            case SessionCommand.Finished finished -> finished(finished);
            case SessionCommand.RegisterAgent register -> requireResource(register.resource(), command);
            // it would add an unknown resource to the ledger
            case SessionCommand.UnregisterAgent unregister -> requireResource(unregister.resource(), command);
            case SessionCommand.Scanned scanned -> requireResource(scanned.resource(), command);
            case SessionCommand.OpenIncident incident -> requireResource(incident.resource(), command);
            case SessionCommand.Recognize recognize -> requireResource(recognize.resource(), command);
            case DeciderCommand decider -> new LastResourceRules(may, facts).check(decider);
            case RegistryCommand registry -> registry(registry);
            case LockCommand lock -> lock(lock);
        };
    }

    private SessionCommand requireResource(ResourceName resource, SessionCommand command) {
        may.requireResource(resource);
        return command;
    }

    private SessionCommand decide(SessionCommand.Decide command) {
        requirePartOf(command.gtrid());
        if (command.decision() == Decision.ABORT) {
            return new SessionCommand.Decide(
                    command.gtrid(),
                    Decision.ABORT,
                    command.reason(),
                    may.allowed(command.branches()),
                    command.joins(),
                    command.tokens());
        }
        command.branches().forEach(branch -> may.requireResource(branch.resource()));
        may.requireTokens(command.tokens());
        return command;
    }

    /** Requires that the sender has begun or joined a transaction. One that is decided can't be changed any more. */
    private void requirePartOf(Gtrid gtrid) {
        if (!may.owns(gtrid)
                && facts.ledger().outcome(gtrid) == Outcome.PENDING
                && !facts.ledger().joinsOf(gtrid).contains(sender)) {
            throw may.notItsOwn(gtrid);
        }
    }

    private SessionCommand join(SessionCommand.Join command) {
        may.requireJoin(command.gtrid());
        return command;
    }

    private SessionCommand finished(SessionCommand.Finished command) {
        if (may.credential().resources().matchesAll()
                || command.branches().stream()
                        .allMatch(one -> may.owns(one.branch().gtrid()))) {
            return command;
        }
        Set<Long> allowed = facts.ownership().resources().stream()
                .filter(may::useResource)
                .map(ResourceName::hash)
                .collect(Collectors.toSet());
        return new SessionCommand.Finished(command.branches().stream()
                .filter(one -> allowed.contains(one.branch().resourceHash())
                        || may.owns(one.branch().gtrid()))
                .toList());
    }

    private SessionCommand registry(RegistryCommand command) {
        InstanceKey instance = switch (command) {
            case RegistryCommand.Register register -> register.instance().key();
            case RegistryCommand.Deregister deregister -> deregister.instance();
            case RegistryCommand.SetHealth setHealth -> setHealth.instance();
            case RegistryCommand.Renew renew -> renew.instance();
        };
        may.requireService(instance.service());
        return command;
    }

    private SessionCommand lock(LockCommand command) {
        switch (command) {
            case LockCommand.Acquire acquire -> requireLocks(acquire);
            // the ledger refuses it unless the sender has joined the transaction
            case LockCommand.AcquireJoined joined -> requireLocks(joined.acquire());
            case LockCommand.Release _, LockCommand.Reserve _ -> {} // a session can name only its own claims
            case LockCommand.AskBack ask -> may.requireLock(ask.lock());
            case LockCommand.Announce announce -> {
                requirePartOf(announce.gtrid());
                announce.branches().forEach(branch -> may.requireResource(branch.resource()));
                may.requireTokens(announce.tokens());
            }
        }
        return command;
    }

    private void requireLocks(LockCommand.Acquire command) {
        command.wants().forEach(want -> may.requireLock(want.lock()));
    }
}
