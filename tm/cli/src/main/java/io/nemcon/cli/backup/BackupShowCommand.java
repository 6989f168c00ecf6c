package io.nemcon.cli.backup;

import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.JsonText;
import io.nemcon.cli.context.UserSettings;
import io.nemcon.cli.login.CommandAnswer;
import io.nemcon.cli.operator.Details;
import io.nemcon.cli.operator.Text;
import io.nemcon.server.backup.BackupFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code nemcon backup show}: reads a backup as a restoration would, and shows what is in it. Asks no node. */
@Command(
        name = "show",
        mixinStandardHelpOptions = true,
        description = "Verifies a whole backup, and shows its group, its time and its contents.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:the backup is intact", "1:it is damaged, or can't be read", "2:wrong usage"})
final class BackupShowCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "A file that 'nemcon backup save' wrote.")
    private Path file = Path.of("");

    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        CommandSpec command = Objects.requireNonNull(spec);
        PrintWriter out = command.commandLine().getOut();
        boolean isJson;
        try {
            isJson = UserSettings.isJson(output, command);
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(command.commandLine(), String.valueOf(bad.getMessage()));
        }
        try {
            BackupContents contents = BackupContents.of(file, BackupFile.read(file));
            if (isJson) {
                out.println(JsonText.object(contents::fields));
            } else {
                contents.print(new Details(out));
            }
            return ExitCodes.DONE;
        } catch (IOException unreadable) {
            String damage = unreadable instanceof NoSuchFileException
                    ? "there is no file " + file
                    : String.valueOf(unreadable.getMessage());
            if (isJson) {
                out.println(JsonText.object(json -> {
                    json.writeStringField("file", file.toString());
                    json.writeBooleanField("whole", false);
                    json.writeStringField("damage", damage);
                }));
            }
            PrintWriter err = command.commandLine().getErr();
            err.println(command.qualifiedName() + ": " + Text.clean(damage));
            err.flush();
            return ExitCodes.FAILED;
        } finally {
            out.flush();
        }
    }
}
