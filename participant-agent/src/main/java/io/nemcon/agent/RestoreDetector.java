package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Shell;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a resource is still the database that the coordinator has recorded, and was not restored to an earlier
 * state. Thread-safe.
 *
 * <p>Every database is checked by its commit counters ({@link CounterRow}). Some have transaction numbers as well. Then a
 * branch's commit marker is such a number, and the coordinator keeps the highest number of all branches that it decided
 * to commit: the high-water mark. A database whose next number is not above this mark is in an earlier state,
 * because a backup was restored or a lagging replica took over.
 *
 * <p>The check must precede new work, which also consumes numbers and would soon pass the mark. It queries the
 * coordinator first and the database second, because transactions that commit in between may raise the mark above a
 * number that was allocated earlier.
 *
 * <p>The mark does not include unreported commits for which another database was the last resource. The coordinator
 * requests them from the agents of those databases, and new work waits for their reports. That wait has a timeout,
 * because otherwise one database that is down would keep every restarted one out of use.
 *
 * <p>A different database has unrelated numbers, and must not be mistaken for a restored one. Otherwise one wrong URL
 * would stop all applications' work in the correct database.
 */
record RestoreDetector(CoordinatorCalls coordinator, AgentPort port, Duration commitReportsTimeout) {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreDetector.class);

    /** How long new work waits at most for other databases to report their last resource commits. */
    static final Duration COMMIT_REPORTS_TIMEOUT = Duration.ofSeconds(30);

    private static final int REPORTS_MAX = 2;

    /**
     * Creates the detector for a recovery agent. An agent begins no new work, so it does not wait for reports from
     * other databases.
     */
    RestoreDetector(CoordinatorCalls coordinator, AgentPort port) {
        this(coordinator, port, Duration.ZERO);
    }

    /**
     * The reasons why no new work may begin in the resource. Each is empty if it does not apply.
     *
     * @param identityMismatch says that the coordinator has recorded a different database under this name
     * @param suspensionReason says that the database was restored to an earlier state
     */
    record Finding(String identityMismatch, String suspensionReason) {
        static final Finding OK = new Finding("", "");

        /** Returns why no new work may begin; empty if it may. */
        String refusalReason() {
            return identityMismatch.isEmpty() ? suspensionReason : identityMismatch;
        }
    }

    /**
     * Checks a resource, and opens an incident if it was restored to an earlier state.
     *
     * @param position read after the coordinator has responded
     * @param primary runs before anything is recorded or reported, because a copy must not speak for its original
     */
    <X extends Exception> Finding checkResource(
            ResourceName resource, Position<X> position, PrimaryCheck<X> primary, CounterCheck<X> counters)
            throws X, GroupUnreachableException, InterruptedException {
        Finding found = check(resource, position, primary, counters);
        // The coordinator accepts a loss at once if an operator has chosen that. Each report ends one kind of evidence.
        for (int left = REPORTS_MAX; left > 0 && !found.suspensionReason().isEmpty(); left--) {
            if (findOpenRestoreIncident(resource) != 0) {
                break;
            }
            found = check(resource, position, primary, counters);
        }
        return found;
    }

    private <X extends Exception> Finding check(
            ResourceName resource, Position<X> position, PrimaryCheck<X> primary, CounterCheck<X> counters)
            throws X, GroupUnreachableException, InterruptedException {
        if (!position.isNumbered()) {
            // No other process uses an embedded ledger, so a different database under this name does no harm.
            String unnumberedMismatch = port.isEmbedded()
                    ? ""
                    : findIdentityMismatch(resource, position, primary, counters, true, false)
                            .reason();
            return unnumberedMismatch.isEmpty() && (position.showsLostCommits() || counters.isPossible())
                    ? checkForLostCommits(resource, position, counters)
                    : new Finding(unnumberedMismatch, "");
        }
        coordinator.reportCommits(); // These commits raise the coordinator's high-water mark.
        Answer.Standing standing = coordinator.query(new Query.Standing(resource), Answer.Standing.class);
        long serverIncarnation = position.run();
        long number = position.take();
        boolean aboveHighWaterMark = number > standing.mark();
        Mismatch mismatch =
                findIdentityMismatch(resource, position, primary, counters, aboveHighWaterMark, standing.mark() == 0);
        boolean sameIdentity = mismatch.reason().isEmpty();
        if (standing.incident() == 0 && (sameIdentity ? !aboveHighWaterMark : mismatch.isUnrelated())) {
            long endedBelow = counters.endedBelowOfCopy(sameIdentity);
            if (acceptMove(resource, standing.mark(), endedBelow, position, primary)) {
                return check(resource, position, primary, counters);
            }
        }
        if (!mismatch.reason().isEmpty()) {
            return mismatch.isUnrelated() && position.goesOnAsStranger(mismatch.reason())
                    ? Finding.OK
                    : new Finding(mismatch.reason(), "");
        }
        if (position.wantsPositions()
                && coordinator.queryIfKnown(new RestoreQuery.OnLoss(resource)) instanceof Answer.OnLoss known
                && known.takesPositions()) {
            position.positionsTaken();
        }
        long incident = standing.incident();
        boolean ok = incident == 0;
        if (ok) {
            String evidence = aboveHighWaterMark
                    ? findLostCommitEvidence(resource, position, counters)
                    : describeMissingTransactions(number, standing.mark());
            ok = evidence.isEmpty();
            incident = ok ? 0 : openRestoreIncident(resource, evidence, counters);
        }
        boolean admitted = serverIncarnation != 0;
        if (admitted) {
            coordinator.request(new DeciderCommand.Admitted(resource, serverIncarnation, number));
        }
        if (ok) {
            incident = admitted ? awaitCommitReportsAndFindIncident(resource) : findIncidentOpenedMeanwhile(resource);
            if (incident == 0) {
                return Finding.OK;
            }
        }
        if (incident != 0) {
            position.setBackIsKnown();
        }
        return new Finding("", describeSuspension(resource, incident));
    }

    /**
     * Has the coordinator accept a complete dump or a logical replica, which numbers its transactions anew. Such a copy says
     * that all transactions up to the coordinator's mark had ended before it was made. A physical copy that says so has
     * higher numbers too, so no failover that has lost commits passes for a move.
     *
     * @return whether this or another process has had the mark reset
     */
    private <X extends Exception> boolean acceptMove(
            ResourceName resource, long mark, long endedBelow, Position<X> position, PrimaryCheck<X> primary)
            throws X, GroupUnreachableException, InterruptedException {
        String database = endedBelow > mark ? position.database() : "";
        if (!database.isEmpty()
                && position.lostCommits().isEmpty()
                && primary.refusal().isEmpty()) {
            try {
                if (coordinator.request(new DeciderCommand.Moved(resource, database, endedBelow))
                        instanceof Result.Done) {
                    LOG.info("resource {}: its database has moved completely, and is now {}", resource, database);
                    return true;
                }
            } catch (GroupUnreachableException failed) {
                if (!CoordinatorCalls.isRefusal(failed)) {
                    throw failed;
                }
                LOG.warn("resource {}: its database has moved, but {}", resource, failed.getMessage());
            }
        }
        return coordinator
                        .query(new Query.Standing(resource), Answer.Standing.class)
                        .mark()
                < mark;
    }

    /** Checks a database that has no transaction numbers, but shows whether it has a certain commit. */
    private <X extends Exception> Finding checkForLostCommits(
            ResourceName resource, Position<X> position, CounterCheck<X> counters)
            throws X, GroupUnreachableException, InterruptedException {
        long incident = findOpenRestoreIncident(resource);
        if (incident == 0) {
            String evidence = findLostCommitEvidence(resource, position, counters);
            incident = evidence.isEmpty()
                    ? findIncidentOpenedMeanwhile(resource)
                    : openRestoreIncident(resource, evidence, counters);
            if (evidence.isEmpty() && incident == 0) {
                return Finding.OK;
            }
        }
        if (incident != 0) {
            position.setBackIsKnown();
        }
        return new Finding("", describeSuspension(resource, incident));
    }

    /**
     * A process forgets its lost commits once their incident is open. If another thread has opened it during this check,
     * the check has found no evidence, so work may begin only after a second look. An agent begins no work.
     */
    private long findIncidentOpenedMeanwhile(ResourceName resource)
            throws GroupUnreachableException, InterruptedException {
        return commitReportsTimeout.isZero() ? 0 : findOpenRestoreIncident(resource);
    }

    /** Returns evidence other than transaction numbers that the database lacks commits; empty if there is none. */
    private <X extends Exception> String findLostCommitEvidence(
            ResourceName resource, Position<X> position, CounterCheck<X> counters)
            throws X, GroupUnreachableException, InterruptedException {
        Answer.LogPosition reached =
                coordinator.query(new DeciderQuery.LogPosition(resource), Answer.LogPosition.class);
        String evidence = position.lostCommits();
        position.reportCommitsTo(new CommitReports(port, resource));
        if (evidence.isEmpty() && reached.timeline() != 0) {
            evidence = position.lostCommit(reached.timeline(), reached.position());
        }
        return evidence.isEmpty() ? counters.findLoss() : evidence;
    }

    private record CommitReports(AgentPort port, ResourceName resource) implements Position.Commits {

        @Override
        public void committedAt(long timeline, long position) {
            port.reportLater(new DeciderCommand.Reached(resource, timeline, position));
        }

        @Override
        public void committedAheadOfStandbyAt(long timeline, long position) {
            port.reportBeforeFinishing(new DeciderCommand.Reached(resource, timeline, position));
        }
    }

    /**
     * Waits until other databases have reported the last resource commits from before this server's restart. Returns
     * the number of the incident that these reports have opened; 0 if there is none.
     */
    private long awaitCommitReportsAndFindIncident(ResourceName resource)
            throws GroupUnreachableException, InterruptedException {
        long untilNanos = port.host().nanoTime() + commitReportsTimeout.toNanos();
        while (true) {
            Answer.Deciders awaited =
                    coordinator.query(new DeciderQuery.ReportsAwaited(resource), Answer.Deciders.class);
            long incident = findOpenRestoreIncident(resource);
            if (incident != 0 || awaited.silent().isEmpty() || commitReportsTimeout.isZero()) {
                return incident;
            }
            if (port.host().nanoTime() - untilNanos >= 0) {
                LOG.warn(
                        "resource {}: its server was restarted, and the agents of {} have not reported within {} which"
                                + " transactions those databases committed as last resources before the restart. New"
                                + " transactions are accepted; if this database has lost such a transaction, an"
                                + " incident is opened as soon as they report it",
                        resource,
                        awaited.silent(),
                        Durations.exact(commitReportsTimeout.toMillis()));
                return 0;
            }
            coordinator.sleepBeforeRetry();
        }
    }

    /**
     * Returns the number of the open incident which says that the resource was restored to an earlier state; 0 if there
     * is none.
     */
    long findOpenRestoreIncident(ResourceName resource) throws GroupUnreachableException, InterruptedException {
        return coordinator
                .query(new Query.Standing(resource), Answer.Standing.class)
                .incident();
    }

    /**
     * @param reason empty if the database is the recorded one, if none is recorded yet, or if they cannot be compared
     * @param isUnrelated whether its identity differs, so that it is not a copy on another server
     */
    private record Mismatch(String reason, boolean isUnrelated) {}

    /**
     * Compares this database with the one that the coordinator has recorded under its name.
     *
     * @param aboveHighWaterMark whether the database's transaction numbers are above the highest committed one. Only
     *     then may the coordinator record the database, or accept it as the replacement of another
     * @param hasNoCommits whether the coordinator knows of no committed branch in this resource
     */
    private <X extends Exception> Mismatch findIdentityMismatch(
            ResourceName resource,
            Position<X> position,
            PrimaryCheck<X> primary,
            CounterCheck<X> counters,
            boolean aboveHighWaterMark,
            boolean hasNoCommits)
            throws X, GroupUnreachableException, InterruptedException {
        String database = position.database();
        if (database.isEmpty()) {
            return new Mismatch(primary.refusal(), false);
        }
        port.databaseFound(resource, NumberedPlace.extractLocation(database));
        boolean mayRecord = aboveHighWaterMark && position.isLasting();
        Result result = recordOrCompareIdentity(resource, database, mayRecord ? "" : database);
        if (result instanceof Result.OtherDatabase other) {
            boolean related = aboveHighWaterMark
                    ? position.succeeds(other.known()) && !counters.lacksStoredId(other.known(), database)
                            || hasNoCommits && isReplaceable(resource)
                    : position.isRestoredFrom(other.known());
            if (!related) {
                position.timelinesTaken();
                return new Mismatch(describeIdentityMismatch(resource, database, other), true);
            }
        }
        String refusal = primary.refusal();
        if (!refusal.isEmpty()) {
            return new Mismatch(refusal, false);
        }
        if (mayRecord && result instanceof Result.OtherDatabase replaced) {
            result = recordOrCompareIdentity(resource, database, replaced.known());
        }
        position.timelinesTaken();
        return new Mismatch(
                mayRecord && result instanceof Result.OtherDatabase other
                        ? describeIdentityMismatch(resource, database, other)
                        : "",
                true);
    }

    /**
     * Whether nothing can depend on the recorded database, so that any other may take its place, as a developer's
     * container does when it is created anew. With a second resource, the recorded one might hold a decision for it.
     */
    private boolean isReplaceable(ResourceName resource) throws GroupUnreachableException, InterruptedException {
        if (!port.isEmbedded()) {
            return false;
        }
        List<Answer.ResourceRow> known = coordinator
                .query(new Query.Resources(null, 2), Answer.Resources.class)
                .resources();
        return known.stream()
                .allMatch(row -> row.resource().equals(resource) && row.unfinished() == 0 && row.incidentsOpen() == 0);
    }

    /** Asks the coordinator to record this database's identity, or to compare it with the recorded one. */
    private Result recordOrCompareIdentity(ResourceName resource, String database, String previousIdentity)
            throws GroupUnreachableException, InterruptedException {
        return coordinator.request(new SessionCommand.Recognize(resource, database, previousIdentity));
    }

    private String describeIdentityMismatch(ResourceName resource, String database, Result.OtherDatabase other) {
        String remedy = port.ledgerFolder().isEmpty()
                ? "stop the processes that use " + resource + ", and remove it: nemcon resource remove " + resource
                        + " --reason \"...\""
                : "stop the application, and remove the resource: nemcon resource remove " + resource + onLedger()
                        + ". If all its databases were created anew, as in development, run instead: nemcon resource"
                        + " remove --all --settled" + onLedger();
        return "resource " + resource + ": this is " + database
                + ", but the group knows another database by that name, "
                + other.known() + " (registered by '" + other.by()
                + "'); correct the URL, or give this one a resource name of its own. If it replaces the other one"
                + " permanently, "
                + remedy;
    }

    private String onLedger() {
        return " --ledger " + Shell.quote(port.ledgerFolder()) + " --reason \"...\"";
    }

    private static String describeMissingTransactions(long number, long mark) {
        return "the database's next transaction has number " + number
                + ", but a branch of a committed transaction already had number "
                + mark + ": the changes of its transactions " + number + " to " + mark
                + " are missing, and all that it committed later. Transactions with slightly lower numbers that"
                + " were still open may be missing too";
    }

    /** Returns the number of the incident; 0 if the coordinator has opened none. */
    private <X extends Exception> long openRestoreIncident(
            ResourceName resource, String evidence, CounterCheck<X> counters)
            throws X, GroupUnreachableException, InterruptedException {
        Result result = coordinator.request(SessionCommand.OpenIncident.of(
                IncidentKind.RESOURCE_SET_BACK, resource, "", evidence + counters.describeCompleteness()));
        if (result instanceof Result.IncidentOpened opened) {
            counters.lossIsKnown();
            return opened.incident();
        }
        return 0;
    }

    private String describeSuspension(ResourceName resource, long incident) {
        String resume = "nemcon incident resume " + incident;
        String remedy = "it takes no new transactions until an operator accepts the loss"
                + (!port.isEmbedded()
                        ? ": " + resume + " --reason \"...\""
                        : port.ledgerFolder().isEmpty()
                                ? " with nemcon.incidents()"
                                : " with nemcon.incidents(), or stops the application and runs: " + resume
                                        + onLedger());
        return "resource " + resource + " is suspended by incident " + incident
                + ": its database was restored to an earlier state, for example from a backup or by a failover; "
                + remedy;
    }
}
