package io.nemcon.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.cli.MainCommand;
import io.nemcon.cli.context.UserSettings;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs commands as a user whose contexts and setup folder are in a home folder. */
record Operator(Path home) {

    /** The exit code of a command, and its output and errors together. */
    record Ended(int code, String said) {}

    Path setup() {
        return home.resolve("nemcon-setup");
    }

    Ended run(String... arguments) {
        MainCommand root = new MainCommand() {
            @Override
            public UserSettings userSettings() {
                return UserSettings.of(Map.of("XDG_CONFIG_HOME", home.toString()));
            }
        };
        StringWriter said = new StringWriter();
        PrintWriter writer = new PrintWriter(said, true);
        int code = new CommandLine(root).setOut(writer).setErr(writer).execute(arguments);
        return new Ended(code, said.toString());
    }

    /** Runs a command on the setup folder, and returns what it printed. */
    String expect(int code, String... arguments) {
        Ended ended = run(Stream.concat(Stream.of(arguments), Stream.of("--folder", setup().toString()))
                .toArray(String[]::new));
        assertThat(ended.code()).as(ended.said()).isEqualTo(code);
        return ended.said();
    }

    /** Returns the content of all files below the home folder, by their relative paths. */
    Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(home)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(home.relativize(file).toString().replace(File.separatorChar, '/'), Files.readString(file));
            }
        }
        return files;
    }
}
