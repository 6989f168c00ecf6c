package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.recovery.Listed;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * When the record of a decision may be deleted. Agents ask the group first, and it refers them to the deciding database
 * only for transactions that it does not know to be committed. So a COMMIT is reported to the group, and its record
 * goes once the group knows it. The record of a transaction that was not committed, and the one of a session, stay
 * until the group has forgotten that session: as long as somebody may ask, "not here" and "cannot tell" must be told
 * apart.
 */
/**
 * Answers the group's questions about transactions that this resource decided by its own commit, and deletes old
 * records of such decisions. Agent thread only.
 */
final class AskedDecisions implements UnreportedCommits.Group {

    private static final Logger LOG = LoggerFactory.getLogger(AskedDecisions.class);

    /** Pause before the next question to a group whose ledger knows no deciders yet. */
    private static final long UNKNOWN_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** How long answers fail before another agent should try. */
    private static final long ALONE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Pause before the next attempt of another agent. */
    private static final long OTHERS_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Pause before the incident about a transaction is reported again, in case it was closed without a decision. */
    private static final long ESCALATE_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** Questions that may fail in one round; the others wait for the next round. */
    private static final int FAILURES_MAX = 3;

    private final Host host;
    private final AskedGroup asked;
    private final RecoverableResource resource;
    private final DecisionRecords records;
    private final UnreportedCommits unreported;
    private final GroupId group;
    private final LoggedAnswers told;
    private long unknownUntilNanos;

    /**
     * Open questions that could not be answered, the one that was tried last at the end. They come after the others, or
     * the oldest would keep newer ones from being answered.
     */
    private final Set<Gtrid> unanswered = new LinkedHashSet<>();

    /** When an incident was last reported about each open question that the database can't answer. */
    private final Map<Gtrid, Long> escalatedNanos = new HashMap<>();

    /** Committed transactions of which no branch was prepared here when this was looked at last. */
    private final Set<Gtrid> missedBefore = new HashSet<>();

    /** Why an answer failed in the last round; empty if none did. */
    private String failure = "";

    /** When another agent should try to answer, if answers go on failing. */
    private long othersTurnNanos;

    /** @param woken whether the agent has more urgent work than reports of old commits */
    AskedDecisions(
            AgentPort port, RecoverableResource resource, GroupId group, LoggedAnswers told, BooleanSupplier woken) {
        this.host = port.host();
        this.asked = new AskedGroup(port);
        this.resource = resource;
        this.records = resource.decisions();
        this.unreported = new UnreportedCommits(this, resource.name(), records, group, woken);
        this.group = group;
        this.told = told;
        this.unknownUntilNanos = host.nanoTime();
    }

    /** Compares the database with what the group knows of it. */
    interface SetBackCheck {
        /**
         * Whether the database is in an older state, or another one. Then a newer state may have commits that it lacks.
         */
        boolean isSetBack() throws ResourceUnreachableException, GroupUnreachableException, InterruptedException;
    }

    /**
     * Answers the group's open questions, for which branches with locks wait, and then reports the commits that
     * applications have left unreported. Returns 1 if there is more to do at once, else 0.
     *
     * @param check runs before the first question, and again after each failure: a new connection, or a pooler, may
     *     lead to a restored database
     * @param mayOweReports whether the group may wait for reports because another server was restarted
     */
    int answer(SetBackCheck check, boolean mayOweReports) throws GroupUnreachableException, InterruptedException {
        if (host.nanoTime() - unknownUntilNanos < 0) {
            return 0;
        }
        List<Gtrid> ended = endedSessions();
        boolean more = answerQuestions(check);
        // after a failure the connection may lead to another server, whose sessions have to be checked again
        more |= reportLastCommits(failure.isEmpty() ? ended : endedSessions(), mayOweReports);
        return more ? 1 : 0;
    }

    /** Returns whether more questions can be answered at once. */
    private boolean answerQuestions(SetBackCheck check) throws GroupUnreachableException, InterruptedException {
        List<Answer.OutcomeOf> open = questions();
        lookForBranchesOf(open.stream()
                .filter(one -> one.outcome() == Outcome.COMMITTED)
                .map(Answer.OutcomeOf::gtrid)
                .toList());
        List<Gtrid> questions = inTurn(
                open.stream().filter(one -> one.outcome() != Outcome.COMMITTED).toList());
        Boolean setBack = null;
        List<DecisionRecords.Committed> committed = new ArrayList<>();
        List<Gtrid> not = new ArrayList<>();
        int failures = 0;
        int waiting = 0;
        String failedBefore = failure;
        failure = "";
        int tried = 0;
        for (Gtrid gtrid : questions) {
            unanswered.remove(gtrid);
            tried++;
            try {
                if (setBack == null) {
                    setBack = check.isSetBack();
                }
                DecisionRecords.Answer answer = records.ask(gtrid, !setBack);
                if (answer instanceof DecisionRecords.Committed commit) {
                    committed.add(commit);
                } else if (answer instanceof DecisionRecords.Unknown unknown) {
                    waiting++;
                    cannotTell(gtrid, unknown.why(), setBack);
                } else {
                    not.add(gtrid);
                }
            } catch (ResourceUnreachableException | UnsupportedOperationException silent) {
                setBack = null;
                failure = String.valueOf(silent.getMessage());
                leaveOpen(gtrid, failure);
                if (++failures >= FAILURES_MAX) {
                    break;
                }
            }
        }
        if (failedBefore.isEmpty() && !failure.isEmpty()) {
            othersTurnNanos = host.nanoTime() + ALONE_NANOS;
        }
        if (!committed.isEmpty() || !not.isEmpty()) {
            reportDecisions(committed, not);
        }
        boolean anyNew = tried < questions.size() && !unanswered.contains(questions.get(tried));
        boolean more = questions.size() >= DeciderCommand.Settle.GTRIDS_MAX && failures + waiting == 0;
        return anyNew || more || !missedBefore.isEmpty();
    }

    /**
     * Runs before the questions, because it may open the incident that says that the database was restored. A failure
     * here does not keep the agent from answering them.
     */
    private List<Gtrid> endedSessions() throws GroupUnreachableException, InterruptedException {
        try {
            return unreported.endedSessions();
        } catch (ResourceUnreachableException failed) {
            warnOfUnreadCommits(failed);
            return List.of();
        }
    }

    /** Returns whether some are left because the agent was woken. */
    private boolean reportLastCommits(List<Gtrid> ended, boolean mayOweReports)
            throws GroupUnreachableException, InterruptedException {
        try {
            if (unreported.reportEnded(ended)) {
                return true;
            }
            if (mayOweReports) {
                reportForRestartedServers();
            }
        } catch (ResourceUnreachableException failed) {
            warnOfUnreadCommits(failed);
        }
        return false;
    }

    private void warnOfUnreadCommits(ResourceUnreachableException failed) {
        String message = String.valueOf(failed.getMessage());
        if (told.isNew("ended sessions", message)) {
            LOG.warn(
                    "resource {}: the agent could not read the commits that applications have not yet reported to"
                            + " the group: {}",
                    resource.name(),
                    message);
        }
    }

    /** Leaves the transaction to an operator, unless the incident about the whole database has called one already. */
    private void cannotTell(Gtrid gtrid, String why, boolean setBack)
            throws GroupUnreachableException, InterruptedException {
        if (setBack) {
            leaveOpen(gtrid, "it was restored to an earlier state, and an operator has to close that incident first");
            return;
        }
        failure = why; // another agent may look into another schema
        leaveOpen(gtrid, why);
        Long before = escalatedNanos.get(gtrid);
        if (before == null || host.nanoTime() - before >= ESCALATE_AGAIN_NANOS) {
            RecoveryRound.report(
                    asked,
                    SessionCommand.OpenIncident.of(
                            IncidentKind.FORGOTTEN_BRANCH, resource.name(), gtrid.toString(), why));
            escalatedNanos.put(gtrid, host.nanoTime());
        }
    }

    private void leaveOpen(Gtrid gtrid, String why) {
        unanswered.add(gtrid);
        if (told.isNew("decision of " + gtrid, why)) {
            LOG.warn(
                    "resource {}: the agent can't tell yet whether this last resource committed tx {}, so its branches"
                            + " in other databases stay in doubt: {}",
                    resource.name(),
                    gtrid,
                    why);
        }
    }

    /**
     * Reports those of these committed transactions of which no branch is prepared here: locks wait for that. Looks in
     * two rounds, because some databases list a branch nowhere for a moment while it is being committed.
     */
    private void lookForBranchesOf(List<Gtrid> committed) throws GroupUnreachableException, InterruptedException {
        missedBefore.retainAll(committed);
        if (committed.isEmpty()) {
            return;
        }
        List<Gtrid> missing = new ArrayList<>(committed);
        try {
            for (Listed one : RecoveryRound.preparedIn(resource)) {
                BranchId branch = one.branch();
                if (branch != null && branch.resourceHash() == resource.name().hash()) {
                    missing.remove(branch.gtrid());
                }
            }
        } catch (ResourceUnreachableException silent) {
            LOG.debug("resource {}: the scan for prepared branches failed", resource.name(), silent);
            return;
        }
        List<Gtrid> gone = missing.stream().filter(missedBefore::contains).toList();
        missedBefore.clear();
        missedBefore.addAll(missing);
        if (!gone.isEmpty()) {
            report(
                    new DeciderCommand.LookedThrough(resource.name(), gone),
                    "no branch of these committed transactions is prepared any more: " + gone);
        }
    }

    private List<Gtrid> inTurn(List<Answer.OutcomeOf> questions) {
        Set<Gtrid> open = new LinkedHashSet<>();
        questions.forEach(question -> open.add(question.gtrid()));
        unanswered.retainAll(open);
        escalatedNanos.keySet().retainAll(open);
        open.removeAll(unanswered);
        List<Gtrid> inTurn = new ArrayList<>(open);
        inTurn.addAll(unanswered);
        return inTurn;
    }

    /**
     * Returns why another agent should try to answer, if it is time for that; else an empty text. It may have rights
     * that this one lacks, or look into another schema.
     */
    String forOthers() {
        if (failure.isEmpty() || host.nanoTime() - othersTurnNanos < 0) {
            return "";
        }
        othersTurnNanos = host.nanoTime() + OTHERS_INTERVAL_NANOS;
        return failure;
    }

    private List<Answer.OutcomeOf> questions() throws GroupUnreachableException, InterruptedException {
        Answer.Outcomes open = asked.queryIfKnown(new DeciderQuery.ToSettle(resource.name()), Answer.Outcomes.class);
        if (open == null) {
            unknownUntilNanos = host.nanoTime() + UNKNOWN_NANOS; // nodes of an older release know no deciders
            return List.of();
        }
        return open.outcomes();
    }

    /**
     * Reports how far the unreported commits of those sessions reach that worked on a server which was restarted since.
     * Applications wait for that before they use the server again.
     */
    private void reportForRestartedServers()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        Answer.Outcomes owed = asked.queryIfKnown(new DeciderQuery.ReportsOwed(resource.name()), Answer.Outcomes.class);
        for (Answer.OutcomeOf first : owed == null ? List.<Answer.OutcomeOf>of() : owed.outcomes()) {
            unreported.reportMarks(first.gtrid());
        }
    }

    /** The witnesses go first: the group ignores them once it knows that the transaction is committed. */
    private void reportDecisions(List<DecisionRecords.Committed> commits, List<Gtrid> not)
            throws GroupUnreachableException, InterruptedException {
        List<DecisionRecords.Committed> witnessed =
                commits.stream().filter(commit -> !commit.branches().isEmpty()).toList();
        if (!witnessed.isEmpty()) {
            unreported.report(witnessed);
        }
        List<Gtrid> committed =
                commits.stream().map(DecisionRecords.Committed::gtrid).toList();
        report(
                new DeciderCommand.Settled(resource.name(), committed, not),
                "the agent looked up the transactions that a stopped application left in doubt, in this database's"
                        + " decision table. Committed: " + listed(committed) + ". To be rolled back: " + listed(not));
    }

    private static String listed(List<Gtrid> gtrids) {
        return gtrids.isEmpty() ? "none" : gtrids.stream().map(Gtrid::toString).collect(Collectors.joining(", "));
    }

    @Override
    public List<Answer.OutcomeOf> lookUp(List<Gtrid> gtrids) throws GroupUnreachableException, InterruptedException {
        return asked.query(new Query.Outcomes(gtrids), Answer.Outcomes.class).outcomes();
    }

    @Override
    public void report(SessionCommand answer, String description)
            throws GroupUnreachableException, InterruptedException {
        LOG.info("resource {}: {}", resource.name(), description);
        asked.request(answer);
        if (answer instanceof DeciderCommand.Committed commits) {
            List<Gtrid> gtrids = commits.transactions().stream()
                    .map(DeciderCommand.CommittedThere::gtrid)
                    .toList();
            asked.requestIfKnown(new DeciderCommand.UsedDatabases(gtrids, List.of(resource.name())));
        }
    }

    /**
     * Deletes records of old decisions that nobody will ask for. Returns whether there may be more. An agent that can't
     * delete them goes on with its other work.
     */
    boolean sweep() throws GroupUnreachableException, InterruptedException {
        try {
            return sweepNow();
        } catch (ResourceUnreachableException failed) {
            String message = String.valueOf(failed.getMessage());
            if (told.isNew("old decisions", message)) {
                LOG.warn("resource {}: old commit decision records could not be deleted: {}", resource.name(), message);
            }
            return false;
        }
    }

    private boolean sweepNow() throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        List<NotedDecision> notes = records.old(group, DeciderCommand.Settle.GTRIDS_MAX);
        if (notes.isEmpty()) {
            return false;
        }
        Map<Gtrid, Outcome> outcomes = outcomesOf(notes);
        List<Gtrid> over = new ArrayList<>();
        List<DecisionRecords.Committed> untold = new ArrayList<>();
        for (NotedDecision note : notes) {
            Outcome outcome = outcomes.getOrDefault(note.gtrid(), Outcome.PENDING);
            if (outcome == Outcome.COMMITTED
                    || outcome == Outcome.FORGOTTEN && note.notedAgoMs() >= WitnessSweep.FORGOTTEN_KEPT_MS) {
                over.add(note.gtrid());
            } else if (note.committed()
                    && records.ask(note.gtrid(), true) instanceof DecisionRecords.Committed commit) {
                untold.add(commit); // asked again, because a listed row may not be replicated yet
            }
        }
        if (!untold.isEmpty()) {
            reportDecisions(untold, List.of());
        }
        if (!over.isEmpty()) {
            records.remove(over);
        }
        return notes.size() >= DeciderCommand.Settle.GTRIDS_MAX && !over.isEmpty();
    }

    private Map<Gtrid, Outcome> outcomesOf(List<NotedDecision> notes)
            throws GroupUnreachableException, InterruptedException {
        Map<Gtrid, Outcome> outcomes = new HashMap<>();
        Query query =
                new Query.Outcomes(notes.stream().map(NotedDecision::gtrid).toList());
        asked.query(query, Answer.Outcomes.class).outcomes().forEach(one -> outcomes.put(one.gtrid(), one.outcome()));
        return outcomes;
    }
}
