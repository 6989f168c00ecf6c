package io.nemcon.cli;

import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Lets {@code --version} of every subcommand print the version of the main command. It runs just before parsing, so it
 * also covers subcommands that were added later. Picocli's own inheritance would pass on the help's footer too.
 */
final class SubcommandVersions implements IParameterPreprocessor {

    @Override
    public boolean preprocess(
            Stack<String> arguments, CommandSpec command, @Nullable ArgSpec option, Map<String, Object> info) {
        passOn(command);
        return false;
    }

    private static void passOn(CommandSpec parent) {
        for (CommandLine subcommand : parent.subcommands().values()) {
            passOn(subcommand.getCommandSpec().versionProvider(parent.versionProvider()));
        }
    }
}
