package io.nemcon.admin.group;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.OperatorCommand;

/** The person who asks for a change, and the reason. Both are kept in the group's log. */
public record Operator(String who, String why) {

    /** @throws IllegalArgumentException if the name or the reason is missing, too long, or not one line */
    public Operator {
        Command.FromOperator.requirePerson(who, why);
    }

    public Command.FromOperator asks(OperatorCommand body) {
        return new Command.FromOperator(who, why, body);
    }
}
