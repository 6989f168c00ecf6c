package io.nemcon.cli.context;

import io.nemcon.admin.group.JsonText;
import io.nemcon.cli.task.CommandAnswer;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon context list}. */
@Command(
        name = "list",
        description = "Lists the contexts. The star marks the one that commands use.",
        exitCodeList = {"0:done", "2:wrong usage, or the contexts file can't be read"})
final class ContextListCommand extends ContextTask {

    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    @Override
    int run(UserSettings user, PrintWriter out) throws IOException {
        Contexts contexts = user.file().read();
        String current = user.current();
        if (UserSettings.isJson(output, spec())) {
            out.println(JsonText.object(json -> {
                json.writeStringField("current", current.isEmpty() ? null : current);
                json.writeArrayFieldStart("contexts");
                for (Map.Entry<String, Map<GroupKey, String>> one :
                        contexts.all().entrySet()) {
                    json.writeStartObject();
                    json.writeStringField("context", one.getKey());
                    for (GroupKey key : GroupKey.values()) {
                        json.writeStringField(key.key(), one.getValue().get(key));
                    }
                    json.writeEndObject();
                }
                json.writeEndArray();
            }));
        } else if (contexts.all().isEmpty()) {
            say("there is no context yet; 'nemcon context set' creates one");
        } else {
            int width = contexts.all().keySet().stream()
                    .mapToInt(String::length)
                    .max()
                    .orElse(0);
            contexts.all()
                    .forEach((name, settings) -> out.printf(
                            "%s %-" + width + "s  %s%n",
                            name.equals(current) ? "*" : " ",
                            name,
                            settings.getOrDefault(GroupKey.NODES, "127.0.0.1:7650")));
        }
        return CommandAnswer.DONE;
    }
}
