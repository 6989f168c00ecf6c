package io.nemcon.admin;

import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Lookups;
import io.nemcon.admin.group.Operator;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.core.text.Plurals;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets work go on after a loss of commits: says what was restored, decides the held transactions, and closes the incidents
 * of the loss. Those that suspend are closed last, so that it can be repeated after a failure at any step.
 *
 * @param refusal why it has stopped or would stop; empty if it was or would be carried out
 * @param closed the incidents that were or would be closed
 */
public record Resumption(boolean dryRun, String refusal, List<Long> closed) {

    /** Fails if one of the incidents is not about a loss. */
    public static List<Loss> lossesOf(GroupClient client, List<Long> incidents)
            throws AskFailedException, InterruptedException {
        List<Loss> losses = new ArrayList<>();
        for (long id : new LinkedHashSet<>(incidents)) {
            IncidentInfo incident = Lookups.incident(client, id);
            if (incident.kind() != IncidentKind.RESOURCE_SET_BACK) {
                throw new AskFailedException(
                        ExitCodes.FAILED,
                        "incident " + id + " is a " + incident.kind() + ", and only a RESOURCE_SET_BACK can be resumed;"
                                + " 'nemcon incident show " + id + "' says what to do");
            }
            losses.add(Loss.ask(client, incident));
        }
        return losses;
    }

    /**
     * @param losses as they are now. Later incidents stay open
     * @param seen the numbers of the incidents about lost and held branches that the operator has seen. Only a dry run may
     *     leave them out
     * @param decisions about held transactions, if several databases were restored
     * @throws IllegalArgumentException if these contradict each other; then nothing was sent
     */
    public static Resumption run(
            GroupClient client,
            Operator operator,
            List<Loss> losses,
            List<String> seen,
            RestoreScope scope,
            Map<Gtrid, Decision> decisions,
            boolean dryRun)
            throws AskFailedException, InterruptedException {
        Set<Gtrid> undecided = undecided(losses, scope, decisions);
        Sender sender = new Sender(client, operator, dryRun);
        List<Loss> open = losses.stream()
                .filter(loss -> loss.incident().closing() == null)
                .toList();
        List<String> branches = branchesOf(open);
        if (!seen.containsAll(branches) && !(dryRun && seen.isEmpty())) {
            return new Resumption(
                    dryRun,
                    "the loss has branches that you have not named; look at them, and give 'seen' as "
                            + String.join(",", branches),
                    List.of());
        }
        String refusal = sender.send(open.stream()
                .filter(loss -> loss.incident().suspends())
                .map(loss -> new OperatorCommand.DeclareRestore(loss.incident().incident(), scope)));
        if (refusal.isEmpty() && !dryRun) { // The ledger accepts decisions only after the declaration.
            refusal = sender.send(decisions.entrySet().stream()
                    .map(one -> new OperatorCommand.Resolve(one.getKey(), one.getValue())));
        }
        if (refusal.isEmpty() && !undecided.isEmpty()) {
            refusal = Plurals.count(undecided.size(), "held transaction has", "held transactions have")
                    + " to be committed or rolled back first, such as "
                    + undecided.iterator().next();
        }
        List<Long> closed = Stream.concat(
                        open.stream().flatMap(loss -> loss.lostBranches().stream()),
                        losses.stream().map(Loss::incident))
                .map(IncidentInfo::incident)
                .toList();
        if (refusal.isEmpty() && (!dryRun || open.size() < losses.size())) {
            refusal = sender.send(closed.stream().map(OperatorCommand.CloseIncident::new));
        }
        return new Resumption(dryRun, refusal, refusal.isEmpty() ? closed : List.of());
    }

    /** Returns the numbers of the incidents about the lost and held branches. */
    public static List<String> branchesOf(List<Loss> losses) {
        return losses.stream()
                .flatMap(Loss::branches)
                .map(branch -> String.valueOf(branch.incident()))
                .toList();
    }

    private static Set<Gtrid> undecided(List<Loss> losses, RestoreScope scope, Map<Gtrid, Decision> decisions) {
        Set<Gtrid> held = new LinkedHashSet<>();
        if (scope == RestoreScope.SEVERAL_DATABASES) {
            losses.forEach(loss -> loss.held().forEach(branch -> held.add(Loss.transactionOf(branch))));
        } else if (losses.size() > 1) {
            throw new IllegalArgumentException("several incidents mean that several databases have lost commits");
        }
        for (Gtrid decided : decisions.keySet()) {
            if (!held.remove(decided)) {
                throw new IllegalArgumentException("tx " + decided + " does not wait for a decision: only a transaction"
                        + " that is held after a restore of several databases does");
            }
        }
        return held;
    }

    private record Sender(GroupClient client, Operator operator, boolean dryRun) {

        /** Returns the first refusal; empty if there is none. */
        String send(Stream<OperatorCommand> commands) throws AskFailedException, InterruptedException {
            for (OperatorCommand command : commands.toList()) {
                String refusal = client.refusalOf(operator.asks(command), dryRun, "the loss", "nemcon incident list");
                if (!refusal.isEmpty()) {
                    return refusal;
                }
            }
            return "";
        }
    }

    public ActionJson.Resumed json() {
        return new ActionJson.Resumed(ActionJson.Acceptance.of(dryRun, refusal), closed);
    }
}
