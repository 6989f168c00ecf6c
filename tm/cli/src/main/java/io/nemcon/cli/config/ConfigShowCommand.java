package io.nemcon.cli.config;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.cli.task.CommandTask;
import io.nemcon.daemon.agent.AgentConfig;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.config.ConfigValues;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon config show}. */
@Command(
        name = "show",
        description = {
            "Shows what is set, and where: in the file, a variable or --set. Secrets are masked.",
            "A node or an agent logs the same when it starts."
        },
        exitCodeList = {"0:done", "2:wrong usage, or the configuration has mistakes"},
        footer = {"", "Example:", "  nemcon config show --effective /etc/nemcon/node.properties"})
final class ConfigShowCommand extends CommandTask {

    private static final int USAGE = 2;
    private static final String DEFAULTS = "";

    @Mixin
    private ConfigOptions options = new ConfigOptions();

    @Option(names = "--effective", description = "Also show the defaults that are in effect.")
    private boolean effective;

    @Override
    protected int run(PrintWriter out) {
        String described;
        try {
            described = describe();
        } catch (ConfigException bad) {
            String.valueOf(bad.getMessage()).lines().forEach(this::say);
            return USAGE;
        }
        Map<String, List<String>> bySource = bySource(described);
        List<String> defaults = bySource.remove(DEFAULTS);
        bySource.forEach((source, lines) -> print(out, "From " + source, lines));
        if (effective && defaults != null) {
            print(out, "Defaults", defaults);
        }
        return CommandAnswer.DONE;
    }

    private String describe() throws ConfigException {
        return options.kind() == ConfigOptions.Kind.agent
                ? AgentConfig.read(options.file(), System.getenv(), options.settings(), this::say)
                        .described()
                : NodeConfig.read(options.file(), System.getenv(), options.settings(), this::say)
                        .described();
    }

    /** Returns the lines that set something, by the place where that is set. */
    private Map<String, List<String>> bySource(String described) {
        ConfigValues values = new ConfigValues(options.known(), options.file(), System.getenv(), options.settings());
        Map<String, List<String>> bySource = new TreeMap<>();
        for (String line : described.lines().toList()) {
            int split = line.indexOf('=');
            if (split < line.length() - 1) {
                options.known()
                        .find(line.substring(0, split))
                        .ifPresent(setting -> bySource.computeIfAbsent(
                                        values.sourceOf(setting), source -> new ArrayList<>())
                                .add(line));
            }
        }
        return bySource;
    }

    private static void print(PrintWriter out, String heading, List<String> lines) {
        out.println("# " + heading);
        lines.forEach(out::println);
    }
}
