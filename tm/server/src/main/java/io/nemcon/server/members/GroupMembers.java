package io.nemcon.server.members;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupException;
import io.nemcon.node.NotLeaderException;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.server.raft.RaftLog;
import io.nemcon.server.raft.RaftMembers;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists and changes the members of the group while this node leads it. Handles one request at a time, on its own
 * thread. A future fails with a {@link GroupException}; a request without an answer may be repeated at the next leader.
 * Thread-safe.
 *
 * <p>Changes are entries of the log, but not of the ledger. So this notes each of them in the audit once it is certain,
 * and each refusal. A change does not depend on its note: while an older version of the ledger is in force there is
 * none.
 */
public final class GroupMembers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GroupMembers.class);
    private static final int REQUESTS_WAITING_MAX = 100;

    /** How long to wait for a node that joins, or that is to become the leader. */
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long LOOK_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** How long a transfer of leadership waits for its note, which only the leader can write. */
    private static final long NOTE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private final Host host;
    private final RaftLog log;
    private final WireEndpoint self;
    private final Duration electionTimeout;
    private final IntSupplier ledgerVersion;
    private final Function<Command, CompletableFuture<Result>> ledger;
    private final Host.Workforce thread;

    /**
     * @param self the address by which others know this node
     * @param electionTimeout well within it a leader hears from every node that runs
     * @param ledgerVersion the version of the ledger that is in force
     * @param ledger puts a command into the log
     */
    public GroupMembers(
            Host host,
            RaftLog log,
            WireEndpoint self,
            Duration electionTimeout,
            IntSupplier ledgerVersion,
            Function<Command, CompletableFuture<Result>> ledger) {
        this.host = host;
        this.log = log;
        this.self = self;
        this.electionTimeout = electionTimeout;
        this.ledgerVersion = ledgerVersion;
        this.ledger = ledger;
        this.thread = host.workforce("nemcon-members", 1, REQUESTS_WAITING_MAX);
    }

    /**
     * Carries out an encoded {@link MemberRequest}. Returns an encoded {@link MemberList}.
     *
     * @param named whether the request begins with the person and the reason
     */
    public CompletableFuture<byte[]> ask(byte[] request, boolean named) {
        MemberRequest asked = named ? MemberRequest.fromBytesWithPerson(request) : MemberRequest.fromBytes(request);
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        boolean taken = thread.execute(() -> {
            try {
                carryOut(asked).whenComplete((changed, failure) -> answer(asked, changed, failure, answer));
            } catch (RuntimeException failed) { // most often a GroupException that says why not
                fail(asked, failed, answer);
            }
        });
        if (!taken) {
            answer.completeExceptionally(new GroupException(
                    GroupException.Knowledge.NOT_DONE,
                    "limit requestsWaitingMax of " + REQUESTS_WAITING_MAX + " reached, or this node is closing"));
        }
        return answer;
    }

    private void answer(
            MemberRequest asked,
            @Nullable Boolean changed,
            @Nullable Throwable failure,
            CompletableFuture<byte[]> answer) {
        if (changed == null) {
            fail(
                    asked,
                    failure == null
                            ? new IllegalStateException(
                                    "internal error: the membership request returned no" + " result")
                            : failure,
                    answer);
            return;
        }
        byte[] list = new MemberList(changed, self, log.members().list()).toBytes();
        if (changed && asked.changes() && asked.verb() != MemberRequest.Verb.TRANSFER) {
            LOG.info("changed the group's members at an operator's request: {} {}", asked.verb(), asked.node());
            note(asked, true, "done").whenComplete((noted, lost) -> answer.complete(list));
        } else {
            answer.complete(list);
        }
    }

    /** Fails the answer. What was not done and may be asked again is not noted: the client does so by itself. */
    private void fail(MemberRequest asked, Throwable failure, CompletableFuture<byte[]> answer) {
        Throwable bare =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (asked.changes()
                && bare instanceof GroupException known
                && known.knowledge() != GroupException.Knowledge.NOT_DONE) {
            String how = known.knowledge() == GroupException.Knowledge.REFUSED ? "refused: " : "unknown: ";
            note(asked, false, how + known.getMessage())
                    .whenComplete((noted, lost) -> answer.completeExceptionally(failure));
        } else {
            answer.completeExceptionally(failure);
        }
    }

    private CompletableFuture<Result> note(MemberRequest asked, boolean done, String outcome) {
        return ledger.apply(asked.noted(done, outcome)).whenComplete((noted, failure) -> {
            if (failure != null) {
                LOG.info(
                        "{} {} could not be recorded in the audit log: {}",
                        asked.verb(),
                        asked.node(),
                        failure.getMessage());
            }
        });
    }

    private MemberRules rules() {
        LogState state = log.state();
        List<Member> now = state.role() == Role.LEADER ? log.members().list() : List.of();
        if (now.isEmpty()) {
            throw new NotLeaderException(state.leader());
        }
        return new MemberRules(now, self);
    }

    /**
     * Like {@link #rules}, but waits first, so that no node counts as answering that died before this call. A change of
     * voters needs a majority of the old ones and of the new ones. Begun without the latter it could neither be
     * finished nor taken back, and the group would stand still for good.
     */
    private MemberRules rulesByNow() {
        pause(electionTimeout.toNanos());
        return rules();
    }

    private void pause(long nanos) {
        try {
            host.sleep(nanos);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new GroupException(GroupException.Knowledge.NOT_DONE, "this node is closing");
        }
    }

    /** Carries out a request. Returns whether it changes anything. */
    private CompletableFuture<Boolean> carryOut(MemberRequest asked) {
        MemberRules rules = rules();
        WireEndpoint node = asked.node();
        if (asked.verb() == MemberRequest.Verb.TRANSFER) {
            return transfer(asked);
        } else if (node == null) {
            return CompletableFuture.completedFuture(false);
        }
        return switch (asked.verb()) {
            case ADD -> add(rules, node, asked.dryRun());
            case REMOVE -> remove(rules, node, asked.dryRun());
            case PROMOTE -> promote(rules, rules.find(node).map(Member::node).orElse(node), asked.dryRun());
            case LIST, TRANSFER ->
                throw new IllegalStateException(
                        "internal error: LIST and TRANSFER should have been handled" + " earlier");
        };
    }

    private CompletableFuture<Boolean> add(MemberRules rules, WireEndpoint node, boolean dryRun) {
        if (rules.find(node).isPresent()) {
            return CompletableFuture.completedFuture(false);
        }
        awaitLine(node);
        refuseIf(MemberRules.refusalOfVersion(node, log.members().ledgerVersion(node), ledgerVersion.getAsInt()));
        return dryRun ? done() : log.members().addObserver(node).thenApply(added -> true);
    }

    /** Waits for a connection to a new node. Refuses a node that can't be reached: most often its address is wrong. */
    private void awaitLine(WireEndpoint node) {
        long sinceNs = host.nanoTime();
        while (!log.members().reaches(node)) {
            if (host.nanoTime() - sinceNs > ANSWER_TIMEOUT_NS) {
                throw refused("no connection to " + node + " within "
                        + Durations.exact(ANSWER_TIMEOUT_NS / 1_000_000) + ": start it with group.join=true and"
                        + " this group's name and secret, then add it");
            }
            pause(LOOK_AGAIN_NS);
        }
    }

    private CompletableFuture<Boolean> remove(MemberRules rules, WireEndpoint node, boolean dryRun) {
        Optional<Member> found = rules.find(node);
        if (found.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        if (found.get().voter()) {
            refuseIf(rulesByNow().refusalOfRemoval(found.get()));
        }
        RaftMembers members = log.members();
        if (dryRun) {
            return done();
        } else if (node.equals(self)) {
            handOver(awaitSuccessor(null));
            throw new NotLeaderException(""); // the client asks the next leader, which removes this node
        }
        return (found.get().voter() ? members.removeVoter(node) : members.removeObserver(node))
                .thenApply(removed -> true);
    }

    private CompletableFuture<Boolean> promote(MemberRules rules, WireEndpoint node, boolean dryRun) {
        if (rules.find(node).filter(Member::voter).isPresent()) {
            return CompletableFuture.completedFuture(false);
        }
        refuseIf(rulesByNow().refusalOfPromotion(node));
        refuseIf(rules.refusalOfGrowth(log.report().mayFoundAgain()));
        if (dryRun) {
            return done();
        }
        RaftMembers members = log.members();
        return members.removeObserver(node)
                .thenCompose(removed -> members.addVoter(node))
                .thenApply(added -> true)
                .exceptionallyCompose(failure -> members.addObserver(node)
                        .handle((back, lost) -> failure)
                        .thenCompose(CompletableFuture::failedFuture));
    }

    private CompletableFuture<Boolean> transfer(MemberRequest asked) {
        WireEndpoint to = asked.node();
        if (self.equals(to)) {
            return CompletableFuture.completedFuture(false);
        }
        WireEndpoint next = awaitSuccessor(to);
        if (asked.changes()) {
            noteFirst(asked, "begun, from " + self + " to " + next);
            try {
                handOver(next);
            } catch (GroupException notBegun) {
                note(asked, false, String.valueOf(notBegun.getMessage()));
                throw notBegun;
            }
        }
        return done();
    }

    /**
     * Returns the voter that is to lead next, once it answers. A voter that runs does not count as answering for a
     * moment after an election or a pause, so that is no reason to refuse yet.
     *
     * @param wanted null for any other voter
     */
    private WireEndpoint awaitSuccessor(@Nullable WireEndpoint wanted) {
        long sinceNs = host.nanoTime();
        MemberRules rules = rules();
        while (rules.lacksAnswerOf(wanted) && host.nanoTime() - sinceNs < ANSWER_TIMEOUT_NS) {
            pause(LOOK_AGAIN_NS);
            rules = rules();
        }
        WireEndpoint next = wanted != null
                ? wanted
                : rules.successor()
                        .orElseThrow(() -> refused("no other voter answers, so leadership can't be transferred"));
        refuseIf(rules.refusalOfLeader(next));
        return next;
    }

    /** Notes what this node can't note afterwards, because another one leads then. */
    private void noteFirst(MemberRequest asked, String outcome) {
        try {
            host.await(note(asked, true, outcome), NOTE_TIMEOUT_NS);
        } catch (ExecutionException | TimeoutException lost) {
            LOG.debug("the leadership transfer could not be recorded in the audit log", lost);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new GroupException(GroupException.Knowledge.NOT_DONE, "this node is closing");
        }
    }

    private void handOver(WireEndpoint next) {
        String failed = log.members().handOver(next);
        if (!failed.isEmpty()) {
            throw new GroupException(
                    GroupException.Knowledge.NOT_DONE, "leadership was not transferred to " + next + ": " + failed);
        }
        LOG.info("transferring leadership to {} at an operator's request", next);
    }

    private static CompletableFuture<Boolean> done() {
        return CompletableFuture.completedFuture(true);
    }

    private static void refuseIf(String why) {
        if (!why.isEmpty()) {
            throw refused(why);
        }
    }

    private static GroupException refused(String why) {
        return new GroupException(GroupException.Knowledge.REFUSED, why);
    }

    @Override
    public void close() {
        thread.close();
    }
}
