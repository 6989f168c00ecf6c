package io.nemcon.cli.config;

import io.nemcon.cli.context.UserSettings;
import io.nemcon.cli.login.CommandAnswer;
import io.nemcon.core.text.Plurals;
import io.nemcon.daemon.agent.AgentConfig;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.config.ConfigException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code nemcon config check}. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = {
            "Checks whether a node or an agent would start with a configuration, and could be reached.",
            "",
            "Besides mistakes in the file, it finds problems that otherwise appear at startup or later: ports in use,"
                    + " folders that are not writable, certificates that expire soon or don't match, secrets that"
                    + " other users can read, and host names that don't resolve. Run it on the target machine, as the"
                    + " user that will run the process. It changes nothing and opens no connection."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:it would start", "2:wrong usage", "5:something needs a fix; the output says what and how"},
        footer = {
            "",
            "Example:",
            "  nemcon config check /etc/nemcon/node.properties",
            "  runuser -u nemcon -- nemcon config check /etc/nemcon/node.properties"
        })
final class ConfigCheckCommand implements Callable<Integer> {

    @Mixin
    private ConfigOptions options = new ConfigOptions();

    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        CommandSpec command = Objects.requireNonNull(spec);
        boolean json;
        try {
            json = UserSettings.isJson(output, command);
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(command.commandLine(), String.valueOf(bad.getMessage()));
        }
        ConfigFindings findings = new ConfigFindings();
        check(findings);
        long faults = findings.count(ConfigFindings.Weight.fault);
        PrintWriter out = command.commandLine().getOut();
        if (json) {
            out.println(CommandAnswer.json(to -> {
                to.writeStringField("of", options.kind().name());
                to.writeBooleanField("fit", faults == 0);
                to.writeArrayFieldStart("findings");
                for (ConfigFindings.Finding one : findings.all()) {
                    to.writeStartObject();
                    to.writeStringField("weight", one.weight().name());
                    to.writeStringField("words", one.words());
                    to.writeEndObject();
                }
                to.writeEndArray();
            }));
        } else {
            findings.all().forEach(one -> out.printf("%-8s %s%n", one.weight(), one.words()));
            out.println(
                    faults == 0
                            ? "The " + options.kind() + " would start."
                            : Plurals.count(faults, "fault needs", "faults need") + " a fix.");
        }
        out.flush();
        return faults == 0 ? CommandAnswer.DONE : CommandAnswer.UNWELL;
    }

    private void check(ConfigFindings findings) {
        LocalMachine machine = new LocalMachine();
        try {
            if (options.kind() == ConfigOptions.Kind.agent) {
                AgentConfig agent =
                        AgentConfig.read(options.file(), System.getenv(), options.settings(), findings::warning);
                new AgentCheck(agent, machine, findings).run();
                SecretsCheck.run(agent.described(), options.file(), findings);
            } else {
                NodeConfig node =
                        NodeConfig.read(options.file(), System.getenv(), options.settings(), findings::warning);
                new NodeCheck(node, machine, findings).run();
                SecretsCheck.run(node.described(), options.file(), findings);
            }
        } catch (ConfigException bad) {
            String.valueOf(bad.getMessage()).lines().forEach(findings::fault);
        }
    }
}
