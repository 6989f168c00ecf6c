package io.nemcon.cli.config;

import io.nemcon.daemon.agent.AgentConfig;
import io.nemcon.server.config.ConfigKey;
import io.nemcon.wire.config.KnownSettings;
import io.nemcon.wire.config.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options that name a configuration. */
final class ConfigOptions {

    enum Kind {
        node,
        agent
    }

    /** Every agent has a resource, and no node. */
    private static final Pattern OF_AGENT = Pattern.compile("(?m)^\\s*(resource|agent)\\.");

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Configuration of a node or an agent (default: environment variables only).")
    private @Nullable Path file;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Set one key, overriding the file and the environment. May be repeated.")
    private List<String> settings = List.of();

    @Option(
            names = "--of",
            paramLabel = "KIND",
            description = "Whose configuration it is: ${COMPLETION-CANDIDATES} (default: detected from its keys).")
    private @Nullable Kind kind;

    @Nullable
    Path file() {
        return file;
    }

    List<String> settings() {
        return settings;
    }

    Kind kind() {
        return kind != null ? kind : file != null && isOfAgent(file) ? Kind.agent : Kind.node;
    }

    private static boolean isOfAgent(Path file) {
        try {
            return OF_AGENT.matcher(TextFile.read(file)).find();
        } catch (IOException unreadable) {
            return false; // who reads it for its values says why
        }
    }

    KnownSettings known() {
        return kind() == Kind.agent ? AgentConfig.known() : ConfigKey.known();
    }
}
