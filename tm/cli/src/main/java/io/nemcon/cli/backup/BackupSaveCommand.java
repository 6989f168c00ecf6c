package io.nemcon.cli.backup;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Operator;
import io.nemcon.cli.operator.AnyPerson;
import io.nemcon.cli.operator.Details;
import io.nemcon.cli.operator.GroupTask;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.node.files.OwnerOnly;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon backup save}: saves the state of the running group to a file. */
@Command(
        name = "save",
        description = {
            "Saves the state of the running group to a file, without interrupting it.",
            "The backup contains everything that was acknowledged before the command began. It is verified before the"
                    + " file gets its final name."
        },
        exitCodeList = {
            "0:saved",
            "1:the file exists or can't be written, or the nodes can't send a backup; nothing was saved",
            "2:wrong usage",
            "3:no node answered, or there is no leader; nothing was saved"
        },
        footer = {"", "Example:", "  nemcon backup save /var/backups/nemcon/ --context nemcon"})
final class BackupSaveCommand extends GroupTask {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Parameters(
            paramLabel = "FILE",
            description = "File to write, or a folder in which a file with a timestamp in its name is created."
                    + " A name that ends with a slash is a folder, and is created if necessary.")
    private String file = "";

    @Option(names = "--force", description = "Replace the file if it exists.")
    private boolean force;

    @Mixin
    private AnyPerson person = new AnyPerson();

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Operator operator = person.operator(); // refused before anything is saved, if it can't be used
        Path target = target();
        String[] version = spec().root().version();
        String release = version.length == 0 ? "nemcon" : version[0];
        ProgressLine line = new ProgressLine(spec().commandLine().getErr());
        BackupContents saved;
        try {
            saved = new BackupTransfer(client, release, line).save(target, force);
        } catch (FileAlreadyExistsException exists) {
            throw new AskFailedException(
                    ExitCodes.FAILED,
                    target
                            + " exists already; --force replaces it. To keep every backup, name a folder with a final slash");
        } catch (IOException cantWrite) {
            throw new AskFailedException(ExitCodes.FAILED, target + " was not written: " + cantWrite.getMessage());
        } finally {
            line.clear();
        }
        if (isJson()) {
            out.println(JsonText.object(saved::fields));
        } else {
            saved.print(new Details(out));
        }
        note(client, operator, saved);
        return ExitCodes.DONE;
    }

    private Path target() throws AskFailedException {
        Path path = Path.of(file);
        if (Files.isDirectory(path)) {
            return fileIn(path);
        }
        if (!file.endsWith("/") && !file.endsWith(File.separator)) {
            return path;
        }
        try {
            return fileIn(OwnerOnly.createFolder(path));
        } catch (FileAlreadyExistsException exists) {
            throw new AskFailedException(
                    ExitCodes.FAILED, exists.getFile() + " is a file, not a folder: choose another name");
        } catch (IOException cantCreate) {
            throw new AskFailedException(ExitCodes.FAILED, "the folder " + path + " cannot be created: " + cantCreate);
        }
    }

    private static Path fileIn(Path folder) {
        return folder.resolve("nemcon-" + TIME.format(Instant.now()) + ".backup");
    }

    /** Notes the backup in the group's audit. Without that it is a backup too. */
    private void note(GroupClient client, Operator operator, BackupContents saved) throws InterruptedException {
        String path = saved.file().toAbsolutePath().normalize().toString();
        OperatorCommand note = OperatorCommand.Note.of("backup save", path, true, saved.origin());
        String why = client.note(operator, note);
        if (!why.isEmpty()) {
            say("the backup is saved, but was not recorded in the audit log: " + why);
        }
    }
}
