package io.nemcon.cli.operator;

import io.nemcon.admin.group.Operator;
import io.nemcon.core.protocol.Command;
import picocli.CommandLine.Option;

/** Options that say who does something that needs no reason, and why. The group's audit has both. */
public final class AnyPerson {

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            defaultValue = Command.FromOperator.NO_REASON,
            description = "Reason, recorded in the audit log: one line, up to 500 characters.")
    private String reason = Command.FromOperator.NO_REASON;

    @Option(
            names = "--who",
            paramLabel = "NAME",
            description = "Operator name, recorded in the audit log (default: user@host of this process).")
    private String who = "";

    public Operator operator() {
        return new Operator(who.isEmpty() ? Person.userAtHost() : who, reason);
    }
}
