package io.nemcon.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.demo.Launcher;
import io.nemcon.harness.CommandRun;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the commands that the console prints, as a person does who pastes them into a shell. */
final class PrintedCommands {

    private static final Path CONSOLE = Path.of("../../../../tm/daemon/src/main/resources/io/nemcon/daemon/console");
    private static final Pattern COMMAND = Pattern.compile("(?<=[`\">])nemcon [a-z-]+(?: [a-z]+)?");

    private final String nodes;
    private final CommandRun run = new CommandRun(Launcher::commandLine);
    private final List<String> ran = new ArrayList<>();

    PrintedCommands(String nodes) {
        this.nodes = nodes;
    }

    /** Runs a command, and returns its exit code. One that would change something is a dry run. */
    int run(String command) throws Exception {
        Process shell = new ProcessBuilder("bash", "-s").start();
        try (OutputStream typed = shell.getOutputStream()) {
            typed.write(("nemcon() { printf '%s\\0' \"$@\"; }\n" + command + "\n").getBytes(StandardCharsets.UTF_8));
        }
        List<String> words = new ArrayList<>(
                List.of(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\0")));
        assertThat(shell.waitFor()).as(command).isZero();
        int endOfOptions = words.contains("--") ? words.indexOf("--") : words.size();
        words.addAll(
                endOfOptions,
                words.contains("--reason") ? List.of("--nodes", nodes, "--dry-run") : List.of("--nodes", nodes));
        ran.add(command);
        return run.run(words.toArray(String[]::new));
    }

    /** Returns what the last command wrote. */
    String said() {
        return run.said();
    }

    /** Returns the commands in the console's files that were not run. */
    Set<String> notRun() throws IOException {
        Set<String> all = new TreeSet<>();
        try (Stream<Path> files = Files.walk(CONSOLE)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                COMMAND.matcher(Files.readString(file)).results().forEach(found -> all.add(found.group()));
            }
        }
        assertThat(all).hasSizeGreaterThan(5);
        all.removeIf(beginning -> ran.stream().anyMatch(command -> command.startsWith(beginning)));
        return all;
    }
}
