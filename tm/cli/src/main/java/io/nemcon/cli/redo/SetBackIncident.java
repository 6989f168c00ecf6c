package io.nemcon.cli.redo;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.cli.context.SecurityOptions;
import io.nemcon.cli.operator.IncidentCommand;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * Closes the incident that suspends a database which was set back, once all that was lost is back. Runs the same
 * commands as an operator.
 */
final class SetBackIncident extends SecurityOptions {

    private static final String KIND = "RESOURCE_SET_BACK";

    @Option(
            names = "--nodes",
            paramLabel = "NODES",
            description =
                    "Nodes of the group, as host:port,host:port. If everything is replayed, the resource's incident"
                            + " RESOURCE_SET_BACK is closed there.")
    private @Nullable String nodes;

    /** The group's nodes, comma-separated; null if none are named. */
    private @Nullable String group;

    /** Options for the way to them, as they are typed. */
    private List<String> way = List.of();

    /**
     * The result of closing.
     *
     * @param incident number of the incident if it was closed
     * @param words message for the user; may be empty
     */
    record Closing(@Nullable Long incident, String words) {
        static final Closing NONE = new Closing(null, "");
    }

    /**
     * Finds out which group is meant, before anything is done. Only an option names one: the database may be a copy to
     * try this out, and with the incident closed applications would write to the one that still lacks commits.
     *
     * @throws IllegalArgumentException if an option, a variable or a context can't be used
     */
    void prepare() {
        List<WireEndpoint> named = nodes == null && !namesContext() ? null : nodes(nodes);
        if (named != null) {
            security();
            group = named.stream().map(WireEndpoint::toString).collect(Collectors.joining(","));
            way = typed();
        }
    }

    /**
     * Returns whether the resource holds branches about which an operator has yet to decide, after it has printed what
     * to do. A replay would wait for their locks, or commit them in undo mode. False if no group is named or answers.
     */
    boolean holdsBranches(String resource) throws IOException {
        String list = group == null ? null : ask("list", "--limit", "1000");
        Long incident = list == null ? null : find(list, resource);
        return incident != null
                && run(new StringWriter(), "close", incident.toString(), "--reason", "replay", "--dry-run")
                        == ExitCodes.FAILED;
    }

    /**
     * Closes the resource's incident, if there is one.
     *
     * @param whole whether nothing is missing in the database any more
     */
    Closing close(String resource, boolean whole, String reason) throws IOException {
        if (group == null) {
            return new Closing(
                    null,
                    whole
                            ? "if " + resource + " still refuses transactions, find its " + KIND
                                    + " incident with 'nemcon incident list', and run: nemcon incident close ID"
                                    + " --reason \"" + reason + "\""
                            : "");
        }
        String list = ask("list", "--limit", "1000");
        Long incident = list == null ? null : find(list, resource);
        if (list == null) {
            return new Closing(
                    null,
                    "could not ask the group whether an incident suspends " + resource + ": check with 'nemcon"
                            + " incident list'");
        }
        if (incident == null) {
            return new Closing(null, resource + " is not suspended: it has no open " + KIND + " incident");
        }
        String by = "nemcon incident close " + incident + " --nodes " + group + " --reason \"...\"";
        if (!whole) {
            return new Closing(
                    null,
                    resource + " stays suspended by incident " + incident
                            + ", because more may be missing than was replayed. When you have checked that, run: "
                            + by);
        }
        return ask("close", String.valueOf(incident), "--reason", reason) == null
                ? new Closing(
                        null, "everything is replayed, but incident " + incident + " could not be closed; run: " + by)
                : new Closing(
                        incident,
                        "incident " + incident + " is closed: transactions can commit in " + resource + " again");
    }

    /**
     * Runs {@code nemcon incident} with these arguments. Returns its output; null if it failed, after it printed why.
     */
    private @Nullable String ask(String... command) {
        StringWriter output = new StringWriter();
        return run(output, command) == ExitCodes.DONE ? output.toString() : null;
    }

    private int run(StringWriter output, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--output", "json", "--nodes", Objects.requireNonNull(group)));
        arguments.addAll(way);
        return new CommandLine(new IncidentCommand())
                .setOut(new PrintWriter(output))
                .execute(arguments.toArray(String[]::new));
    }

    /** Returns the number of this resource's open incident; null if there is none. */
    static @Nullable Long find(String list, String resource) throws IOException {
        try (JsonParser json = new JsonFactory().createParser(list)) {
            Long incident = null;
            String kind = "";
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_NUMBER_INT && "incident".equals(json.currentName())) {
                    incident = json.getLongValue();
                } else if (token == JsonToken.VALUE_STRING && "kind".equals(json.currentName())) {
                    kind = json.getText();
                } else if (token == JsonToken.VALUE_STRING
                        && "resource".equals(json.currentName())
                        && kind.equals(KIND)
                        && json.getText().equals(resource)) {
                    return incident;
                }
            }
        }
        return null;
    }
}
