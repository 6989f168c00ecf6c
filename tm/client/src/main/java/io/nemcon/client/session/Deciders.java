package io.nemcon.client.session;

import io.nemcon.client.session.SessionDeciders.Registration;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Databases that decide transactions of this process by their own commits. The group has to know of each before it
 * decides for the first time in a session; it is told of decisions later. Thread-safe.
 */
public final class Deciders {

    private static final Logger LOG = LoggerFactory.getLogger(Deciders.class);

    /** Pause before a resource is tried again that was refused, or about which nobody answered. */
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int REFUSED_MAX = 1_000;

    /** Pause before a group is asked again to keep locks that did not: it may have been upgraded. */
    private static final long KEEP_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Longest wait of a data source that closes for the group to acknowledge its last commits. */
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Key(ClientSession session, ResourceName resource) {}

    private record Refused(String why, long atNanos) {}

    /** @param told receives whether the group knows of the commit; if not, it never will from this process */
    private record Reported(
            DeciderCommand.CommittedThere committed, List<DecidedBranch> marks, Consumer<Boolean> told) {}

    private final Sessions sessions;
    private final CompletionReportBatcher<Reported> reports;

    /** Reports of transactions whose locks are free once the group knows. */
    private final CompletionReportBatcher<Reported> reportsUnderLocks;

    private final Map<Key, Refused> refused = new ConcurrentHashMap<>();
    private final Set<ResourceName> loggedAsNotAllowed = ConcurrentHashMap.newKeySet();

    /** Whether the group is being asked to keep locks. */
    private final AtomicBoolean keeping = new AtomicBoolean();

    private volatile long keepAgainNanos;

    Deciders(Sessions sessions, int reportsMax) {
        this.sessions = sessions;
        this.reports = reports(CompletionReportBatcher.Pace.SELDOM, reportsMax);
        this.reportsUnderLocks = reports(CompletionReportBatcher.Pace.SOON, reportsMax);
        this.keepAgainNanos = sessions.host().nanoTime();
    }

    private CompletionReportBatcher<Reported> reports(CompletionReportBatcher.Pace pace, int max) {
        return new CompletionReportBatcher<>(
                sessions,
                pace,
                max,
                Deciders::inWords,
                this::answered,
                (report, isKnown) -> report.told.accept(isKnown));
    }

    CompletableFuture<Result> propose(RequestHeader header, DeciderCommand where) {
        return sessions.group().propose(new Command.FromSession(header, where));
    }

    /**
     * Tells the group that the resource may decide this transaction, and later ones of its session.
     *
     * @param sequence of the transaction
     * @param optional whether the database can prepare
     * @param confirmed receives the registration if the group has confirmed it
     * @return why the resource may not decide; empty if it may
     */
    String register(
            ClientSession session,
            long sequence,
            ResourceName resource,
            boolean optional,
            Consumer<Registration> confirmed,
            long untilNanos) {
        Key key = new Key(session, resource);
        Refused before = refused.get(key);
        if (before != null && sessions.host().nanoTime() - before.atNanos < AGAIN_NANOS) {
            return before.why;
        }
        String refusal = await(
                session.deciders()
                        .withdrawal(resource)
                        .thenCompose(over -> ask(session, sequence, resource, optional, confirmed)),
                untilNanos);
        if (refused.size() > REFUSED_MAX) {
            refused.clear(); // entries of sessions that have ended
        }
        if (refusal.isEmpty()) {
            refused.remove(key);
        } else {
            refused.put(key, new Refused(refusal, sessions.host().nanoTime()));
        }
        return refusal;
    }

    private CompletableFuture<String> ask(
            ClientSession session,
            long sequence,
            ResourceName resource,
            boolean optional,
            Consumer<Registration> confirmed) {
        Registration registration = session.deciders().register(resource, optional);
        if (registration == null) {
            return CompletableFuture.completedFuture(
                    "this client is about to stop using this database as a last resource");
        }
        return propose(session.header(), new DeciderCommand.DecidesIn(List.of(resource), sequence))
                .handle((result, failure) -> {
                    if (result instanceof Result.Done) {
                        session.deciders()
                                .confirmed(registration, session.sequences().newest());
                        confirmed.accept(registration);
                    }
                    release(session, registration);
                    return refusalOf(session, result, failure);
                });
    }

    private String refusalOf(ClientSession session, @Nullable Result result, @Nullable Throwable failure) {
        if (failure != null) {
            return "this database could not be registered with the group as a last resource: "
                    + Sessions.knowledgeOf(failure).getMessage();
        } else if (result instanceof Result.Refused refusal) {
            return refusal.why();
        } else if (result instanceof Result.SessionEnded) {
            sessions.succession().ended(session);
            return "session " + session.id() + " has ended";
        }
        return result instanceof Result.Done ? "" : "the transaction has been aborted in the meantime";
    }

    /** Ends one use of a registration. The last use of a closed database has it withdrawn. */
    void release(ClientSession session, Registration registration) {
        session.deciders().release(registration, resource -> DeciderWithdrawal.start(sessions, session, resource));
    }

    /**
     * Called when the data source of this resource closes. Reports its last commits, waits a moment for the answer, and
     * withdraws the resource, so that no later transaction waits for a database that may be dropped next.
     */
    public void closed(ResourceName resource) {
        sessions.runs().forget(resource);
        sessions.closedResources().report(resource);
        for (ClientSession session : sessions.succession().all()) {
            withdraw(session, resource);
        }
        await(drain().thenApply(drained -> ""), sessions.host().nanoTime() + CLOSE_NANOS);
    }

    private CompletableFuture<Void> withdraw(ClientSession session, ResourceName resource) {
        return session.deciders().close(resource, name -> DeciderWithdrawal.start(sessions, session, name));
    }

    /**
     * Withdraws all other databases that can prepare, and lets none of them decide in this session again. Waits for the
     * group until this time; the transaction is safe without its answer.
     */
    void allowOnly(ClientSession session, List<ResourceName> resources, long untilNanos) {
        List<ResourceName> unrelated = session.deciders().allowOnly(resources);
        if (unrelated.isEmpty()) {
            return;
        }
        CompletableFuture<?>[] withdrawn =
                unrelated.stream().map(resource -> withdraw(session, resource)).toArray(CompletableFuture<?>[]::new);
        unrelated.forEach(this::logNotAllowed);
        await(drain().thenCompose(drained -> CompletableFuture.allOf(withdrawn)).thenApply(done -> ""), untilNanos);
    }

    /** Whether this database, which can prepare, may decide transactions of the session. */
    boolean allows(ClientSession session, ResourceName resource) {
        boolean allowed = session.deciders().allows(resource);
        if (!allowed) {
            logNotAllowed(resource);
        }
        return allowed;
    }

    private void logNotAllowed(ResourceName resource) {
        if (loggedAsNotAllowed.size() < REFUSED_MAX && loggedAsNotAllowed.add(resource)) {
            LOG.info(
                    "resource {}: transactions are decided by the group or another database, not this one, because this"
                            + " application uses locks, or XA, JMS or undo branches, which can't record their last"
                            + " resource: after a crash they would wait for this database even if their transaction did"
                            + " not use it",
                    resource);
        }
    }

    /**
     * Tells the group who could have decided a transaction that its owner has aborted, so that the branches that are
     * left do not wait for other databases. Nothing depends on the answer: without the command, all of them are asked.
     */
    void askOnly(ClientSession session, Gtrid gtrid, ResourceName branch, DeciderTag decider) {
        propose(session.header(), new DeciderCommand.Settle(branch, List.of(gtrid), List.of(decider)))
                .whenComplete((result, failure) -> {
                    if (failure != null) {
                        LOG.debug(
                                "tx {}: its possible last resources could not be reported to the group",
                                gtrid,
                                failure);
                    }
                });
    }

    private String await(CompletableFuture<String> refusal, long untilNanos) {
        try {
            return sessions.host().await(refusal, untilNanos - sessions.host().nanoTime());
        } catch (TimeoutException late) {
            return "the group has not yet registered this database as a last resource";
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("internal error: an asynchronous task failed unexpectedly", impossible);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "interrupted while registering this database with the group as a last resource";
        }
    }

    /** Asks the group what became of the transaction; null if there is no answer in time. */
    @Nullable
    Outcome outcome(Gtrid gtrid, long timeoutNanos) {
        CompletableFuture<Answer> answer = sessions.group().query(new Query.Outcomes(List.of(gtrid)));
        try {
            Answer told = sessions.host().await(answer, timeoutNanos);
            return told instanceof Answer.Outcomes outcomes
                    ? outcomes.outcomes().get(0).outcome()
                    : null;
        } catch (TimeoutException | ExecutionException silent) {
            return null;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /**
     * Reports that the commit of one of its databases has committed the transaction. Sent when convenient, but at once
     * if branches are left, or if one has no witness: should this process die first, nothing proves its commit.
     *
     * @param left branches that are not committed yet
     * @param marks branches that wrote, with their witnesses; the deciding one comes last
     * @param told receives whether the group knows of the commit; must not block
     */
    public void report(Gtrid gtrid, List<DecidedBranch> left, List<DecidedBranch> marks, Consumer<Boolean> told) {
        reports.add(List.of(new Reported(new DeciderCommand.CommittedThere(gtrid, left), marks, told)));
        boolean urgent = !left.isEmpty();
        for (int i = 0; i < marks.size() - 1; i++) {
            urgent |= !marks.get(i).witness().isPresent();
        }
        if (urgent) {
            reports.flush();
        }
    }

    /**
     * Like {@link #report}, for a transaction that relied on locks of its own: at once, for others may wait for them.
     */
    public void reportUnderLocks(
            Gtrid gtrid, List<DecidedBranch> left, List<DecidedBranch> marks, Consumer<Boolean> told) {
        reportsUnderLocks.add(List.of(new Reported(new DeciderCommand.CommittedThere(gtrid, left), marks, told)));
        reportsUnderLocks.flush();
    }

    /** Sends all reports that wait. Completes when they are acknowledged, or when that has failed. */
    public CompletableFuture<Void> drain() {
        return CompletableFuture.allOf(reports.drain(), reportsUnderLocks.drain());
    }

    /**
     * Whether the group keeps the own locks of this transaction until it knows what became of it, so that a database
     * may decide it. If it does not yet, it is told to do so for transactions that begin later. Never blocks.
     *
     * @param resources of all its branches
     */
    boolean keepsLocks(ClientSession session, long sequence, List<ResourceName> resources) {
        boolean kept = true;
        boolean told = true;
        for (ResourceName resource : resources) {
            Long before = session.locksKept().get(resource);
            kept &= before != null && sequence > before;
            told &= before != null;
        }
        if (!told && sessions.host().nanoTime() - keepAgainNanos >= 0 && keeping.compareAndSet(false, true)) {
            var unused = haveLocksKept(session, List.copyOf(resources))
                    .whenComplete((result, failure) -> keeping.set(false));
        }
        return kept;
    }

    /** Asks the group for the state of the session's claims with these numbers. */
    CompletableFuture<Answer> claims(ClientSession session, List<Long> numbers) {
        return sessions.group().query(new LockQuery.Claims(session.id(), numbers));
    }

    /** Completes with the group's answer, after that has been recorded. */
    CompletableFuture<Result> haveLocksKept(ClientSession session, List<ResourceName> resources) {
        return propose(session.header(), new DeciderCommand.KeepsLocks(resources))
                .whenComplete((result, failure) -> {
                    if (result instanceof Result.Done) {
                        long newest = session.sequences().newest();
                        resources.forEach(resource -> session.locksKept().putIfAbsent(resource, newest));
                    } else {
                        keepAgainNanos = sessions.host().nanoTime() + KEEP_AGAIN_NANOS;
                    }
                });
    }

    private static DeciderCommand inWords(List<Reported> batch) {
        return DeciderCommand.Committed.of(
                batch.stream().map(Reported::committed).toList(),
                batch.stream().flatMap(one -> one.marks.stream()).toList());
    }

    /** Looks whether the group says that a database was set back. Such a database decides no more. */
    private void answered(Result result) {
        if (result instanceof Result.Suspended suspended) {
            LOG.warn(
                    "resource {} was restored to an earlier state: it is no longer used as a last resource, and the"
                            + " group records the commit decisions again",
                    suspended.resource());
            sessions.succession().all().forEach(session -> session.deciders().suspend(suspended.resource()));
        }
    }
}
