package io.nemcon.cli.context;

import io.nemcon.admin.group.JsonText;
import io.nemcon.cli.task.CommandAnswer;
import java.io.IOException;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon context show}. */
@Command(
        name = "show",
        description = "Shows the settings that commands use by default, and where each one comes from.",
        exitCodeList = {"0:done", "2:wrong usage, or there is no such context"})
final class ContextShowCommand extends ContextTask {

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "Shows the settings that they use with --context NAME.")
    private @Nullable String name;

    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    @Override
    int run(UserSettings user, PrintWriter out) throws IOException {
        String context = name == null ? user.current() : name;
        boolean json = UserSettings.isJson(output, spec());
        if (json) {
            out.println(JsonText.object(to -> {
                to.writeStringField("context", context.isEmpty() ? null : context);
                for (GroupKey key : GroupKey.values()) {
                    UserValue value = user.find(key, name);
                    to.writeObjectFieldStart(key.key());
                    to.writeStringField("value", value == null ? null : value.text());
                    to.writeStringField("source", value == null ? null : value.source());
                    to.writeEndObject();
                }
            }));
            return CommandAnswer.DONE;
        }
        for (GroupKey key : GroupKey.values()) {
            UserValue value = user.find(key, name);
            out.printf("%-14s %s%n", key.option(), value == null ? "-" : value.text() + "  (" + value.source() + ")");
        }
        return CommandAnswer.DONE;
    }
}
