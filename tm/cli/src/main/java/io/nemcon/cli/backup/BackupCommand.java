package io.nemcon.cli.backup;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon backup}: saves the state of a running group, and shows what was saved. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = {
            "Saves the state of a running group to a file, and shows what is in one.",
            "'nemcon server --restore-from FILE' restores the group from it if all nodes are lost."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {BackupSaveCommand.class, BackupShowCommand.class, HelpCommand.class})
public final class BackupCommand {}
