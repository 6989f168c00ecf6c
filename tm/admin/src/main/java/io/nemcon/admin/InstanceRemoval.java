package io.nemcon.admin;

import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Operator;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.server.registry.InstanceDetails;
import java.time.Instant;
import java.util.List;

/**
 * The removal of a service instance by an operator.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 */
public record InstanceRemoval(boolean dryRun, String refusal, InstanceKey key) {

    /**
     * @param sinceMs the time of its registration as the operator has seen it; 0 is accepted only in a dry run
     * @throws AskFailedException also if there is no such instance
     */
    public static InstanceRemoval run(
            GroupClient client, Operator operator, InstanceKey key, long sinceMs, boolean dryRun)
            throws AskFailedException, InterruptedException {
        String lookup = "nemcon service show " + key.service();
        List<InstanceDetails> found = client.detailsOf(List.of(key));
        if (found.isEmpty()) {
            throw AskFailedException.missing("there is no instance " + key + ": '" + lookup + "' lists the ids");
        }
        long registeredMs = found.getFirst().registeredMs();
        if (sinceMs != registeredMs && (sinceMs != 0 || !dryRun)) {
            String refusal = sinceMs == 0
                    ? " may register again, so name the registration to remove: give 'since' as "
                            + Instant.ofEpochMilli(registeredMs)
                    : " has registered again since you looked";
            return new InstanceRemoval(dryRun, "instance " + key + refusal, key);
        }
        OperatorCommand removal = new OperatorCommand.RemoveInstance(key, registeredMs);
        return new InstanceRemoval(
                dryRun, client.refusalOf(operator.asks(removal), dryRun, "instance " + key, lookup), key);
    }

    public ActionJson.InstanceRemoved json() {
        return new ActionJson.InstanceRemoved(
                ActionJson.Acceptance.of(dryRun, refusal), key.service().value(), key.id());
    }
}
