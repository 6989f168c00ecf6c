package io.nemcon.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.cli.MainCommand;
import io.nemcon.cli.NemconCommand;
import io.nemcon.cli.operator.LockSubcommands;
import io.nemcon.server.cli.operator.LockCommand;
import io.nemcon.server.cli.operator.TransferLeaderCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Commands that programs of earlier releases link. */
@SuppressWarnings("deprecation")
class FormerNamesTest {

    @Command
    static final class CommandOfAProgram {

        @Mixin
        SecurityOptions security = new SecurityOptions();
    }

    @Test
    void aCommandUnderItsFormerNameIsTheSameCommand() {
        Map<Object, Object> successors = Map.of(
                new NemconCommand(), new MainCommand(),
                new ServerCommand(), new io.nemcon.daemon.server.ServerCommand(),
                new StatusCommand(), new io.nemcon.cli.node.StatusCommand(),
                new LockCommand(), new LockSubcommands(),
                new TransferLeaderCommand(), new io.nemcon.cli.operator.TransferLeaderCommand());

        successors.forEach((former, today) ->
                assertThat(usage(former)).isEqualTo(usage(today)).contains("Usage: "));
    }

    @Test
    void aProgramsOwnCommandStillHasTheSecurityOptions(@TempDir Path folder) throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "of the group");
        CommandOfAProgram command = new CommandOfAProgram();

        new CommandLine(command).parseArgs("--secret-file", secret.toString());

        assertThat(command.security.read().secret()).isEqualTo("of the group");
        assertThat(new SecurityOptions().read().secret()).isNull();
    }

    private static String usage(Object command) {
        return new CommandLine(command).getUsageMessage();
    }
}
