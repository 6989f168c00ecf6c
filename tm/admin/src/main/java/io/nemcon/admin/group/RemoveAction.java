package io.nemcon.admin.group;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.OperatorCommand;
import org.jspecify.annotations.Nullable;

/**
 * The removal of a database or queue that is gone for good.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 * @param before the resource before that
 */
public record RemoveAction(boolean dryRun, String refusal, ResourceRow before) {

    /**
     * Fails if there is no such resource.
     *
     * @param settled whether a person has settled what is left there
     * @param left the unfinished branches and open incidents that the operator has seen. Only a dry run may
     *     settle some without that number
     */
    public static RemoveAction run(
            GroupClient client,
            Operator operator,
            ResourceName resource,
            boolean settled,
            @Nullable Long left,
            boolean dryRun)
            throws AskFailedException, InterruptedException {
        Command.FromOperator command = operator.asks(new OperatorCommand.RemoveResource(resource, settled));
        ResourceRow before = Lookups.resource(client, resource);
        long leftNow = leftIn(before);
        if (left != null && left != leftNow) {
            return new RemoveAction(
                    dryRun,
                    "resource " + resource
                            + " has changed since you looked: its unfinished branches and open incidents now number "
                            + leftNow + ", not " + left,
                    before);
        }
        if (left == null && settled && leftNow > 0 && !dryRun) {
            return new RemoveAction(
                    false,
                    "resource " + resource
                            + " has unfinished branches or open incidents; look at them, and give 'left' as " + leftNow,
                    before);
        }
        String refusal = client.refusalOf(command, dryRun, "resource " + resource, "nemcon resource show " + resource);
        return new RemoveAction(dryRun, refusal, before);
    }

    /** Returns the number of its unfinished branches and open incidents. */
    public static long leftIn(ResourceRow resource) {
        return (long) resource.unfinished() + resource.incidentsOpen();
    }

    public ActionJson.Removed json() {
        return new ActionJson.Removed(ActionJson.Acceptance.of(dryRun, refusal), ReportJson.Resource.of(before, null));
    }
}
