package io.nemcon.harness;

import io.nemcon.fixtures.process.RunFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the work of a command in a folder of its own, and ends everything that it started. The folder is kept if the
 * work fails or finds a fault.
 *
 * @param command its name, for people
 * @param keep whether to keep the folder in any case
 */
public record FolderRun(String command, Screen screen, boolean keep) {

    /** The work; its exceptions have messages for people. */
    public interface Work<R> {
        R run(Path folder, Teardown teardown) throws IOException, SQLException, InterruptedException;
    }

    /**
     * Runs the work.
     *
     * @param ok whether a result has no fault
     * @return null if there is no result; then the reason was printed
     */
    public <R> @Nullable R of(Work<R> work, Predicate<R> ok) throws InterruptedException {
        try (Teardown teardown = new Teardown()) {
            RunFolder folder = teardown.add(RunFolder.create(
                    command.replace(' ', '-') + "-", path -> screen.say("Logs and databases are kept in " + path)));
            folder.keepIf(keep);
            try {
                R result = work.run(folder.path(), teardown);
                folder.keepIf(!ok.test(result));
                return result;
            } catch (IOException | SQLException | RuntimeException failed) {
                if (!teardown.interrupted()) {
                    folder.keepIf(true);
                    say(failed);
                }
                return null;
            }
        } catch (IOException failed) {
            say(failed);
            return null;
        }
    }

    private void say(Exception failed) {
        screen.say(command + ": " + (failed instanceof RuntimeException ? failed : failed.getMessage()));
    }
}
