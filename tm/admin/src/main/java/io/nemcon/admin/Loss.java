package io.nemcon.admin;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.TransactionJson;
import io.nemcon.admin.group.TxId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is known of the commits that one database has lost.
 *
 * @param completeUntil the database has all commits up to this time; null if it does not show that
 * @param usedWith the other resources of the applications that use the database. The ledger keeps no list of the
 *     branches of finished transactions, so it can't tell which of these the lost ones have touched
 * @param lostBranches the open incidents about single branches that belong to the loss
 * @param held the open incidents about held branches whose transactions nobody has decided yet
 * @param otherLosses the open incidents about other losses
 */
public record Loss(
        IncidentInfo incident,
        @Nullable Instant completeUntil,
        List<String> usedWith,
        List<IncidentInfo> lostBranches,
        List<IncidentInfo> held,
        List<IncidentInfo> otherLosses) {

    private static final Pattern COMPLETE_UNTIL = Pattern.compile(
            Pattern.quote(IncidentInfo.COMPLETE_UNTIL) + "(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{3})?Z)");

    /** @param incident of the kind {@link IncidentKind#RESOURCE_SET_BACK} */
    public static Loss ask(GroupClient client, IncidentInfo incident) throws AskFailedException, InterruptedException {
        Matcher time = COMPLETE_UNTIL.matcher(incident.evidence());
        Instant until = time.find() ? Instant.parse(time.group(1)) : null;
        long sinceMs = until == null ? incident.openedMs() : until.toEpochMilli();
        List<IncidentInfo> lost = new ArrayList<>();
        List<IncidentInfo> held = new ArrayList<>();
        List<IncidentInfo> others = new ArrayList<>();
        for (IncidentInfo open : Listings.allIncidents(client, false)) {
            boolean isHere = open.resource().equals(incident.resource());
            if (open.kind() == IncidentKind.RESOURCE_SET_BACK && open.incident() != incident.incident()) {
                others.add(open);
            } else if (isHere && open.isHeld() && incident.suspends() && !isDecidedByOperator(client, open)) {
                held.add(open);
            } else if (isHere && isLostBranch(open) && open.openedMs() >= sinceMs) {
                lost.add(open);
            }
        }
        return new Loss(incident, until, usedWith(client, incident.resource()), lost, held, others);
    }

    private static boolean isLostBranch(IncidentInfo open) {
        return open.kind() == IncidentKind.LOST_BRANCH || open.kind() == IncidentKind.HEURISTIC_ROLLBACK;
    }

    /** Returns the transaction of a held branch. */
    public static Gtrid transactionOf(IncidentInfo held) {
        return TxId.parse(held.branch());
    }

    private static boolean isDecidedByOperator(GroupClient client, IncidentInfo held)
            throws AskFailedException, InterruptedException {
        Query transaction = new Query.Transaction(transactionOf(held));
        return client.query(transaction, Answer.TransactionDetail.class).info().reason() == Reason.OPERATOR;
    }

    /** Running applications are agents of their resources, and those that have ended have left their commit counters. */
    private static List<String> usedWith(GroupClient client, ResourceName database)
            throws AskFailedException, InterruptedException {
        Map<ResourceName, Set<SessionId>> users = new HashMap<>();
        for (ResourceRow row : Listings.allResources(client)) {
            Set<SessionId> sessions = new HashSet<>();
            row.agents().stream()
                    .filter(agent -> agent.kind() != SessionKind.AGENT)
                    .forEach(agent -> sessions.add(agent.session()));
            client.query(new DeciderQuery.Counters(row.resource()), PrimaryAnswer.Counters.class)
                    .all()
                    .forEach(counter -> sessions.add(counter.session()));
            users.put(row.resource(), sessions);
        }
        Set<SessionId> own = Objects.requireNonNullElse(users.remove(database), Set.of());
        return users.entrySet().stream()
                .filter(other -> !Collections.disjoint(other.getValue(), own))
                .map(other -> other.getKey().value())
                .sorted()
                .toList();
    }

    /** Returns the incidents about its lost and held branches. */
    public Stream<IncidentInfo> branches() {
        return Stream.concat(lostBranches.stream(), held.stream());
    }

    /** Says from when commits are missing, and where their other parts may be. */
    public String summary() {
        String database = incident.resource().value();
        String from = completeUntil == null
                ? "Nothing in " + database + " shows from when commits are missing."
                : database + " has all commits up to " + completeUntil + ", and lacks later ones.";
        String where = usedWith.isEmpty()
                ? "The group knows no other resource of its applications."
                : "Their other parts may be in " + String.join(", ", usedWith) + ", which the same applications use.";
        String also = otherLosses.isEmpty()
                ? ""
                : " Further losses are open: "
                        + String.join(
                                ", ",
                                otherLosses.stream()
                                        .map(other -> other.resource() + " (incident " + other.incident() + ")")
                                        .toList())
                        + ".";
        return from + " " + where
                + " Services that were called may have parts too. Only branches that were being committed have incidents of their own, so more may be missing than those name."
                + also;
    }

    public TransactionJson.Loss json() {
        return new TransactionJson.Loss(
                incident.suspends(),
                summary(),
                completeUntil,
                usedWith,
                lostBranches.stream().map(IncidentInfo::incident).toList(),
                held.stream().map(TransactionJson.Incident::of).toList());
    }
}
