package io.nemcon.cli.operator;

import io.nemcon.admin.group.Operator;
import io.nemcon.core.protocol.Command;
import java.net.InetAddress;
import java.net.UnknownHostException;
import picocli.CommandLine.Option;

/** Options that say who asks for a change, and why. Both are kept in the log. */
public final class Person {

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "Reason, recorded in the audit log: one line, up to 500 characters.")
    private String reason = "";

    @Option(
            names = "--who",
            paramLabel = "NAME",
            description = "Operator name, recorded in the audit log (default: user@host of this process).")
    private String who = "";

    public Operator operator() {
        return new Operator(who.isEmpty() ? userAtHost() : who, reason);
    }

    static String userAtHost() {
        String user = Text.clean(System.getProperty("user.name", "unknown"));
        try {
            return Text.cut(user + "@" + InetAddress.getLocalHost().getHostName(), Command.FromOperator.WHO_LENGTH_MAX);
        } catch (UnknownHostException nameless) {
            return Text.cut(user, Command.FromOperator.WHO_LENGTH_MAX);
        }
    }
}
