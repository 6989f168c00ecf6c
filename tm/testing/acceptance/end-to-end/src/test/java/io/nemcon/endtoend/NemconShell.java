package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.demo.Launcher;
import io.nemcon.harness.CommandRun;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs {@code nemcon} commands in this process, as an operator would. */
public final class NemconShell extends CommandRun {

    private static final Pattern INCIDENT = Pattern.compile("\"incident\":(\\d+)");

    /** @param options added to each command */
    public NemconShell(String... options) {
        super(Launcher::commandLine, options);
    }

    /** Creates a shell whose commands ask these nodes, and answer in JSON. */
    public static NemconShell json(String nodes) {
        return new NemconShell("--nodes", nodes, "--output", "json");
    }

    /**
     * Runs {@code incident resume}, and names all open incidents as seen. If an agent opens another one meanwhile, the
     * command is refused, and is repeated as an operator would. Only for a shell that answers in JSON.
     */
    public void resume(String... arguments) {
        List<String> seen;
        do {
            seen = incidents();
            Stream<String> command = Stream.of("incident", "resume", "--seen=" + String.join(",", seen));
            if (run(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new)) == 0) {
                return;
            }
            assertThat(err()).contains("branches that you have not named");
        } while (!seen.containsAll(incidents()));
        throw new AssertionError("the resumption was refused although it named all incidents: " + seen);
    }

    /** Returns the numbers of all open incidents. Only for a shell that answers in JSON. */
    public List<String> incidents() {
        return INCIDENT.matcher(expect(0, "incident", "list"))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
