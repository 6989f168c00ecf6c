package io.nemcon.cli.context;

import io.nemcon.cli.task.CommandAnswer;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon context use}. */
@Command(
        name = "use",
        description = "Makes a context the one that commands use from now on.",
        exitCodeList = {"0:done", "1:the contexts file can't be written", "2:wrong usage, or there is no such context"})
final class ContextUseCommand extends ContextTask {

    @Parameters(paramLabel = "NAME", description = "The context, or 'none' to use no context.")
    private String name = "";

    @Override
    int run(UserSettings user, PrintWriter out) throws IOException {
        boolean none = name.equals(Contexts.NONE);
        if (!none) {
            require(user.file().read(), name);
        }
        user.file().use(none ? "" : name);
        String now = user.current();
        if (!now.equals(none ? "" : name)) {
            say("the environment variable " + UserSettings.CONTEXT + " is set to '" + now + "', and overrides this"
                    + " choice");
        }
        return CommandAnswer.DONE;
    }
}
