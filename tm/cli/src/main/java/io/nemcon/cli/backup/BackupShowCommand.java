package io.nemcon.cli.backup;

import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.JsonText;
import io.nemcon.cli.context.FormattedTask;
import io.nemcon.cli.operator.Details;
import io.nemcon.cli.operator.Text;
import io.nemcon.server.backup.BackupFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon backup show}: reads a backup as a restoration would, and shows what is in it. Asks no node. */
@Command(
        name = "show",
        description = "Verifies a whole backup, and shows its group, its time and its contents.",
        exitCodeList = {"0:the backup is intact", "1:it is damaged, or can't be read", "2:wrong usage"})
final class BackupShowCommand extends FormattedTask {

    @Parameters(paramLabel = "FILE", description = "A file that 'nemcon backup save' wrote.")
    private Path file = Path.of("");

    @Override
    protected int run(PrintWriter out) throws IOException {
        try {
            BackupContents contents = BackupContents.of(file, BackupFile.read(file));
            if (isJson()) {
                out.println(JsonText.object(contents::fields));
            } else {
                contents.print(new Details(out));
            }
            return ExitCodes.DONE;
        } catch (IOException unreadable) {
            String damage = unreadable instanceof NoSuchFileException
                    ? "there is no file " + file
                    : String.valueOf(unreadable.getMessage());
            if (isJson()) {
                out.println(JsonText.object(json -> {
                    json.writeStringField("file", file.toString());
                    json.writeBooleanField("whole", false);
                    json.writeStringField("damage", damage);
                }));
            }
            say(Text.clean(damage));
            return ExitCodes.FAILED;
        }
    }
}
