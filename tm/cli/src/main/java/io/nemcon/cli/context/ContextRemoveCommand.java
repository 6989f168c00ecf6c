package io.nemcon.cli.context;

import io.nemcon.cli.task.CommandAnswer;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon context remove}. */
@Command(
        name = "remove",
        description = "Removes a context. The certificate and secret files that it refers to are not deleted.",
        exitCodeList = {"0:done", "1:the contexts file can't be written", "2:wrong usage, or there is no such context"})
final class ContextRemoveCommand extends ContextTask {

    @Parameters(paramLabel = "NAME", description = "The context.")
    private String name = "";

    @Override
    int run(UserSettings user, PrintWriter out) throws IOException {
        Contexts before = user.file().read();
        require(before, name);
        user.file().remove(name);
        if (before.current().equals(name)) {
            say("no context is in use any more: commands connect to 127.0.0.1:7650 by default");
        }
        return CommandAnswer.DONE;
    }
}
