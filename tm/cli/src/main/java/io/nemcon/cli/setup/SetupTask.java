package io.nemcon.cli.setup;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.cli.task.CommandTask;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Base of the commands that write into the setup folder. */
@Command(exitCodeList = {"0:done", "1:refused, or a file can't be read or written", "2:wrong usage"})
abstract class SetupTask extends CommandTask {

    @Option(names = "--folder", paramLabel = "FOLDER", description = "The setup folder. Default: nemcon-setup.")
    private Path folder = Path.of("nemcon-setup");

    /**
     * @throws IllegalArgumentException if an argument can't be used
     * @throws IOException with the cause and the remedy
     */
    abstract void run(Path setupFolder) throws IOException;

    @Override
    protected final int run(PrintWriter out) {
        try {
            Quoting.requireOneLine("--folder", folder.toString());
            run(folder);
            return CommandAnswer.DONE;
        } catch (IOException failed) {
            say(describe(failed));
            return CommandAnswer.FAILED;
        }
    }

    /** The message of some exceptions is only the name of the file. */
    private static String describe(IOException failed) {
        if (failed instanceof FileAlreadyExistsException) {
            return failed.getMessage() + " exists already, and is not overwritten; move it away if it is not in use";
        }
        if (failed instanceof AccessDeniedException) {
            return "permission denied: " + failed.getMessage() + "; run the command as the owner of the folder";
        }
        return failed instanceof FileSystemException file && file.getReason() == null
                ? failed.toString()
                : String.valueOf(failed.getMessage());
    }

    final void warnIfAny(String warning) {
        if (!warning.isEmpty()) {
            say("warning: " + warning);
        }
    }

    /** Prints what was done, and numbers the next steps. The further lines of a step are meant to be pasted. */
    final void report(String done, List<String> steps) {
        PrintWriter out = out();
        done.lines().forEach(out::println);
        out.println();
        out.println("Next steps:");
        for (int i = 0; i < steps.size(); i++) {
            List<String> lines = steps.get(i).lines().toList();
            out.println((i + 1) + ". " + lines.get(0));
            lines.stream().skip(1).forEach(line -> out.println("     " + line));
        }
        out.flush();
    }

    static String kubectlApply(Setup setup, FileChanges changes) {
        return KubernetesObjects.kubectl(setup) + " apply -f "
                + Quoting.shell(changes.resolve(KubernetesObjects.FOLDER));
    }
}
