package io.nemcon.node.recent;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.recent.TransactionEvent.What;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Finds the events of one transaction in commands, told in their order. Repeats change nothing and are left out. */
final class TransactionStory {

    /** Reasons of aborts that no request for a decision has caused. */
    private static final Set<Reason> WITHOUT_REQUEST =
            EnumSet.of(Reason.SESSION_ENDED, Reason.JOINED_SESSION_ENDED, Reason.BELOW_WATERMARK, Reason.OPERATOR);

    private record Same(What what, SessionId session, Object about) {}

    private final Gtrid gtrid;
    private final Function<SessionId, String> names;
    private final List<TransactionEvent> events = new ArrayList<>();
    private final Set<Same> told = new HashSet<>();
    private final Set<SessionId> sessions = new HashSet<>();
    private final Map<Long, ResourceName> resources = new HashMap<>();

    /** Branches that the decision named and that are not finished. */
    private final Set<BranchId> left = new HashSet<>();

    private final Set<BranchId> finished = new HashSet<>();

    private boolean decided;

    TransactionStory(Gtrid gtrid, Function<SessionId, String> names) {
        this.gtrid = gtrid;
        this.names = names;
        sessions.add(gtrid.session());
    }

    List<TransactionEvent> events() {
        return events;
    }

    void tell(long atMs, Command command, Result result) {
        if (command instanceof Command.EndSession end) {
            if (sessions.contains(end.session()) && result instanceof Result.Done && !(decided && left.isEmpty())) {
                add(What.SESSION_ENDED, atMs, end.session(), "", end.session());
            }
        } else if (command instanceof Command.FromSession request) {
            tell(atMs, request.header().session(), request.body(), result);
        }
    }

    private void tell(long atMs, SessionId by, SessionCommand request, Result result) {
        switch (request) {
            case SessionCommand.Decide decide when decide.gtrid().equals(gtrid) -> decide(atMs, by, decide, result);
            case SessionCommand.Finished finished -> finished.branches().forEach(one -> finished(atMs, by, one));
            case SessionCommand.Join join
            when join.gtrid().equals(gtrid) -> {
                if (result instanceof Result.Joined) {
                    sessions.add(by);
                    add(What.JOINED, atMs, by, "", gtrid);
                }
            }
            case LockCommand.Announce announce
            when announce.gtrid().equals(gtrid) -> {
                for (DecidedBranch branch : announce.branches()) {
                    remember(branch);
                    add(What.ANNOUNCED, atMs, by, branch.resource().value(), branch.id(gtrid));
                }
            }
            case DeciderCommand deciding -> tell(atMs, by, deciding);
            default -> {}
        }
    }

    private void tell(long atMs, SessionId by, DeciderCommand request) {
        if (request instanceof DeciderCommand.Settle settle && settle.gtrids().contains(gtrid)) {
            add(What.ASKED, atMs, by, settle.resource().value(), settle.resource());
        } else if (request instanceof DeciderCommand.Settled settled) {
            String resource = settled.decider().value();
            if (settled.committed().contains(gtrid)) {
                add(What.ANSWERED, atMs, by, resource, settled.decider(), Outcome.COMMITTED, Reason.NONE);
            } else if (settled.not().contains(gtrid)) {
                add(What.ANSWERED, atMs, by, resource, settled.decider(), Outcome.ABORTED, Reason.NONE);
            }
        } else if (request instanceof DeciderCommand.Committed committed) {
            for (DeciderCommand.CommittedThere one : committed.transactions()) {
                if (one.gtrid().equals(gtrid)) {
                    decided = true;
                    one.left().forEach(this::remember);
                    add(What.TOLD, atMs, by, "", gtrid, Outcome.COMMITTED, Reason.NONE);
                }
            }
        }
    }

    private void decide(long atMs, SessionId by, SessionCommand.Decide decide, Result result) {
        if (!(result instanceof Result.Decided answer) || answer.outcome() == Outcome.PENDING) {
            return;
        }
        decide.branches().forEach(this::remember);
        boolean asWanted = (decide.decision() == Decision.COMMIT) == (answer.outcome() == Outcome.COMMITTED);
        if (!decided && !WITHOUT_REQUEST.contains(answer.reason())) {
            add(What.DECIDED, atMs, by, "", gtrid, answer.outcome(), answer.reason());
        } else if (!asWanted) {
            add(What.TOO_LATE, atMs, by, "", gtrid, answer.outcome(), answer.reason());
        }
        decided = true;
    }

    private void finished(long atMs, SessionId by, FinishedBranch one) {
        if (one.branch().gtrid().equals(gtrid)) {
            ResourceName resource = resources.get(one.branch().resourceHash());
            left.remove(one.branch());
            if (finished.add(one.branch())) {
                add(What.FINISHED, atMs, by, resource == null ? "" : resource.value(), one.branch());
            }
        }
    }

    private void remember(DecidedBranch branch) {
        resources.put(branch.resource().hash(), branch.resource());
        if (!finished.contains(branch.id(gtrid))) {
            left.add(branch.id(gtrid));
        }
    }

    private void add(What what, long atMs, SessionId by, String resource, Object about) {
        add(what, atMs, by, resource, about, Outcome.PENDING, Reason.NONE);
    }

    private void add(
            What what, long atMs, SessionId by, String resource, Object about, Outcome outcome, Reason reason) {
        if (events.size() < TransactionEvent.EVENTS_MAX && told.add(new Same(what, by, about))) {
            events.add(new TransactionEvent(what, atMs, by, names.apply(by), resource, outcome, reason));
        }
    }
}
