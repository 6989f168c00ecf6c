package io.nemcon.client.incident;

import io.nemcon.core.protocol.Command;

/**
 * Says who asks for a change of the ledger, and why. Both are recorded in the ledger and logged. Immutable.
 *
 * @param who one line of up to 100 characters
 * @param reason one line of up to 500 characters
 * @param dryRun whether to change nothing, and only to find out whether the change would be refused
 */
public record OperatorRequest(String who, String reason, boolean dryRun) {

    /** @throws IllegalArgumentException if the name or the reason is empty, too long, or not one line */
    public OperatorRequest {
        Command.FromOperator.requirePerson(who, reason);
    }

    /** Creates a request in the name of the user that runs this process. */
    public static OperatorRequest because(String reason) {
        return new OperatorRequest(System.getProperty("user.name", "unknown"), reason, false);
    }

    /** Returns this request in the name of another operator. */
    public OperatorRequest by(String operator) {
        return new OperatorRequest(operator, reason, dryRun);
    }

    /** Returns this request as a dry run. */
    public OperatorRequest asDryRun() {
        return new OperatorRequest(who, reason, true);
    }
}
