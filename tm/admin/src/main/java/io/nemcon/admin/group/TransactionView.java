package io.nemcon.admin.group;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.Deciders;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.recent.TransactionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the group knows of a transaction.
 *
 * @param deciders the databases that may have decided it instead of the group; none where the group's outcome is final
 * @param events what the leader remembers
 * @param unscanned the databases in which it may have a branch that the group does not know
 * @param losses the incidents about lost commits of databases, among which this one may be
 * @param isOfBranch whether one of its branches was asked for, so that only its database counts as unscanned
 */
public record TransactionView(
        TransactionDetail detail,
        Deciders deciders,
        List<TransactionEvent> events,
        List<UnscannedDatabase> unscanned,
        List<IncidentInfo> losses,
        boolean isOfBranch) {

    private static final Deciders NOBODY = new Deciders(List.of(), List.of());
    private static final Operator ANYBODY = new Operator("dry run", "dry run");

    /** @param pasted see {@link TxId#find} */
    public static TransactionView ask(GroupClient client, String pasted)
            throws AskFailedException, InterruptedException {
        Gtrid gtrid = TxId.find(client, pasted);
        BranchId branch = TxId.branchIn(pasted);
        TransactionDetail detail = client.query(new Query.Transaction(gtrid), TransactionDetail.class);
        List<TransactionEvent> events = GroupClient.ifAllowed("the transaction's events", () -> client.events(gtrid));
        List<UnscannedDatabase> unscanned = !mayHaveUnknownBranches(detail.info(), events)
                ? List.of()
                : UnscannedDatabase.ask(client).stream()
                        .filter(one ->
                                branch == null || branch.resourceHash() == new ResourceName(one.resource()).hash())
                        .toList();
        return new TransactionView(
                detail,
                deciders(client, detail),
                events,
                unscanned,
                detail.info().outcome() == Outcome.COMMITTED
                        ? GroupClient.ifAllowed("the losses of commits", () -> lossesSince(client, events))
                        : List.of(),
                branch != null);
    }

    /** The group does not keep which databases a finished transaction has used, so any database counts. */
    private static List<IncidentInfo> lossesSince(GroupClient client, List<TransactionEvent> events)
            throws AskFailedException, InterruptedException {
        long sinceMs = events.stream()
                .mapToLong(TransactionEvent::atMs)
                .filter(at -> at != 0)
                .min()
                .orElse(0);
        return Stream.concat(
                        Listings.allIncidents(client, false).stream(), Listings.allIncidents(client, true).stream())
                .filter(one -> one.kind() == IncidentKind.RESOURCE_SET_BACK)
                .filter(one -> one.closing() == null || one.closing().closedMs() >= sinceMs)
                .toList();
    }

    /** A running application finishes its own branches, and a commit by the group lists them all. */
    private static boolean mayHaveUnknownBranches(TransactionInfo info, List<TransactionEvent> events) {
        return !info.ownerAlive()
                && !info.owner().isEmpty()
                && events.stream()
                        .noneMatch(event ->
                                event.what() == TransactionEvent.What.DECIDED && event.outcome() == Outcome.COMMITTED);
    }

    /**
     * Returns the decisions that the group would accept. Only an operator may ask that. The group would also roll back a
     * mistyped id of a running application, so an unknown transaction has to be named by a branch.
     */
    public List<Decision> acceptedDecisions(GroupClient client) throws AskFailedException, InterruptedException {
        if (state().state() == TransactionState.Kind.UNKNOWN && !isOfBranch) {
            return List.of();
        }
        List<Decision> accepted = new ArrayList<>();
        for (Decision decision : Decision.values()) {
            Query rehearsal = new Query.Rehearse(
                    ANYBODY.asks(new OperatorCommand.Resolve(detail.info().gtrid(), decision)));
            if (client.query(rehearsal, Answer.Rehearsed.class).refusal().isEmpty()) {
                accepted.add(decision);
            }
        }
        return accepted;
    }

    public TransactionState state() {
        return TransactionState.of(this);
    }

    private static Deciders deciders(GroupClient client, TransactionDetail detail)
            throws AskFailedException, InterruptedException {
        Outcome outcome = detail.info().outcome();
        if (outcome == Outcome.PENDING || outcome == Outcome.ABORTED) {
            return client.query(new DeciderQuery.DecidersOf(detail.info().gtrid()), Deciders.class);
        }
        return NOBODY;
    }

    /** Returns the names of all its databases that the group knows of, also of those in which it is finished. */
    public List<String> databases() {
        Set<String> names = new TreeSet<>(TransactionJson.names(detail.info().resources()));
        detail.left().forEach(branch -> names.add(branch.resource().value()));
        detail.incidents().forEach(incident -> names.add(incident.resource().value()));
        events.stream()
                .filter(event -> event.what() != TransactionEvent.What.ANSWERED || event.outcome() == Outcome.COMMITTED)
                .map(TransactionEvent::resource)
                .filter(name -> !name.isEmpty())
                .forEach(names::add);
        return List.copyOf(names);
    }

    /** @param decisions see {@link #acceptedDecisions}; null to leave them out */
    public TransactionJson.TransactionDetail json(@Nullable List<Decision> decisions) {
        return TransactionJson.TransactionDetail.of(
                detail,
                state(),
                new TransactionJson.History(
                        databases(),
                        TransactionJson.names(deciders.resources()),
                        TransactionJson.names(deciders.silent()),
                        TransactionState.hasRecord(this) ? new TimeLine(detail, events).events() : List.of(),
                        unscanned,
                        decisions));
    }
}
