package io.nemcon.cli.context;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.cli.task.CommandTask;
import java.io.IOException;
import java.io.PrintWriter;

/** Base of the commands that read or change the file of contexts. */
abstract class ContextTask extends CommandTask {

    /**
     * Runs the command. Returns the exit code.
     *
     * @throws IllegalArgumentException if an argument or the file can't be used
     */
    abstract int run(UserSettings user, PrintWriter out) throws IOException;

    @Override
    protected final int run(PrintWriter out) {
        try {
            return run(UserSettings.heededBy(spec()), out);
        } catch (IOException failed) {
            say("nothing was changed: " + failed);
            return CommandAnswer.FAILED;
        }
    }

    /** Refuses a context that does not exist. */
    static void require(Contexts contexts, String name) {
        if (!contexts.all().containsKey(name)) {
            throw new IllegalArgumentException("there is no context '" + name + "'"
                    + (contexts.all().isEmpty()
                            ? "; 'nemcon context set' creates one"
                            : "; the existing ones are "
                                    + String.join(", ", contexts.all().keySet())));
        }
    }
}
