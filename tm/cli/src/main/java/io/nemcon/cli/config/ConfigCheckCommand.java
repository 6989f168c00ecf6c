package io.nemcon.cli.config;

import io.nemcon.cli.context.FormattedTask;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.text.Plurals;
import io.nemcon.daemon.agent.AgentConfig;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.config.ConfigException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code nemcon config check}. */
@Command(
        name = "check",
        description = {
            "Checks whether a node or an agent would start with a configuration, and could be reached.",
            "",
            "Besides mistakes in the file, it finds problems that otherwise appear at startup or later: ports in use,"
                    + " folders that are not writable, certificates that expire soon or don't match, secrets that"
                    + " other users can read, and host names that don't resolve. Run it on the target machine, as the"
                    + " user that will run the process. It changes nothing and opens no connection."
        },
        exitCodeList = {"0:it would start", "2:wrong usage", "5:something needs a fix; the output says what and how"},
        footer = {
            "",
            "Example:",
            "  nemcon config check /etc/nemcon/node.properties",
            "  runuser -u nemcon -- nemcon config check /etc/nemcon/node.properties"
        })
final class ConfigCheckCommand extends FormattedTask {

    @Mixin
    private ConfigOptions options = new ConfigOptions();

    public record Report(ConfigOptions.Kind of, boolean fit, List<ConfigFindings.Finding> findings) {}

    @Override
    protected int run(PrintWriter out) throws IOException {
        ConfigFindings findings = new ConfigFindings();
        check(findings);
        long faults = findings.count(ConfigFindings.Weight.fault);
        if (isJson()) {
            printJson(new Report(options.kind(), faults == 0, findings.all()));
        } else {
            findings.all().forEach(one -> out.printf("%-8s %s%n", one.weight(), one.words()));
            out.println(
                    faults == 0
                            ? "The " + options.kind() + " would start."
                            : Plurals.count(faults, "fault needs", "faults need") + " a fix.");
        }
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
