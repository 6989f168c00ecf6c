package io.nemcon.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.demo.Launcher;
import io.nemcon.fixtures.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the tutorial and the standalone samples as their pages show them, in folders outside of the checkout. Only the
 * ports are changed. Needs the modules' jars, which {@code mvn verify} has made before.
 */
class NewcomerIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Pattern PORT = Pattern.compile("\\b(544[12]|76[56]0|808[0-3])\\b");

    @TempDir
    static Path machine;

    /** Has the commands {@code mvn}, {@code java} and {@code nemcon} of that machine. */
    private static Path commands;

    private final Map<String, Integer> ports = new HashMap<>();
    private final List<Process> shells = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void installNemcon() throws Exception {
        MavenFolder maven = new MavenFolder(machine);
        List<String> more = List.of("xa-adapters/messages", "xa-adapters/servlet", "xa-adapters/services");
        for (String module :
                Stream.concat(LibrariesIT.MODULES.stream(), more.stream()).toList()) {
            LibrariesIT.install(ReadmePage.CHECKOUT.resolve(module), maven.repository());
        }
        commands = Files.createDirectory(machine.resolve("bin"));
        String mvn = MavenFolder.run(machine, List.of("bash", "-c", "command -v mvn"))
                .strip();
        command("mvn", "'" + mvn + "' -B -ntp -s '" + machine.resolve("settings.xml") + "'");
        command("java", "'" + Path.of(System.getProperty("java.home"), "bin", "java") + "' " + MavenFolder.QUICK_START);
        command("nemcon", "java -cp '" + System.getProperty("java.class.path") + "' " + Launcher.class.getName());
    }

    private static void command(String name, String line) throws IOException {
        Path file = Files.writeString(commands.resolve(name), "#!/bin/sh\nexec " + line + " \"$@\"\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Stops the JVMs first, so that they shut down and delete their databases. */
    @AfterEach
    void stopEverything() {
        List<ProcessHandle> all = shells.stream()
                .flatMap(shell -> Stream.concat(shell.descendants(), Stream.of(shell.toHandle())))
                .toList();
        all.forEach(ProcessHandle::destroy);
        await().atMost(TIMEOUT).until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void theTutorialEndsWithAllItsMoney() throws Exception {
        String page = withFreePorts(Files.readString(ReadmePage.CHECKOUT.resolve("docs/start/tutorial.md")));
        for (MatchResult file : find("Save this as `([^`]+)`:\n\n```\\w+\n(.*?)```", page)) {
            Files.writeString(folder.resolve(file.group(1)), file.group(2));
        }
        StringBuilder script = new StringBuilder("set -e\nexport NEMCON_NODES=127.0.0.1:" + ports.get("7650") + "\n");
        script.append("trap 'kill $(jobs -p) 2> /dev/null || true; wait' EXIT\n");
        find("```bash\n(.*?)```", page).forEach(block -> script.append(block.group(1)));

        Path output = folder.resolve("terminal.txt");
        Process terminal = shell(script.toString(), output);
        boolean ended = terminal.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

        assertThat(ended && terminal.exitValue() == 0).as(logs()).isTrue();
        assertThat(output)
                .content()
                .contains("COMMITTED")
                .contains(find("```text\n(.*?)```", page).get(0).group(1));
    }

    @ParameterizedTest
    @CsvSource({"shop, 8080", "three-services, 8081"})
    @Tag("release")
    void aSampleAnswersAsItsPageSays(String name, String port) throws Exception {
        copy(ReadmePage.CHECKOUT.resolve("samples").resolve(name));
        String page = Files.readString(folder.resolve("README.md"));
        Path log = folder.resolve("sample.log");

        Process sample = shell(find("```bash\n(.*?)```", page).get(0).group(1), log);
        await().atMost(TIMEOUT).until(() -> !sample.isAlive() || answers(ports.get(port)));
        assertThat(sample.isAlive()).as(logs()).isTrue();

        List<MatchResult> exchanges = find("\\$ (curl [^\n]*)\n([^$`]*)", page);
        assertThat(exchanges).hasSizeGreaterThan(3);
        for (MatchResult exchange : exchanges) {
            String command = exchange.group(1).replace("curl", "curl -sS");
            assertThat(MavenFolder.run(folder, List.of("bash", "-c", command)))
                    .as("%s%n%s", command, logs())
                    .isEqualTo(exchange.group(2));
        }
        if (name.equals("shop")) {
            await().atMost(TIMEOUT).until(() -> Files.readString(log).contains("you have ordered 3 of tea"));
            assertThat(log).content().doesNotContain("you have ordered 30 of tea");
        }
    }

    private boolean answers(int port) throws Exception {
        String command = "curl -s -o /dev/null -w '%{http_code}' http://127.0.0.1:" + port + "/state || true";
        return MavenFolder.run(folder, List.of("bash", "-c", command)).equals("200");
    }

    private void copy(Path sample) throws IOException {
        try (Stream<Path> files = Files.walk(sample)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path relative = sample.relativize(file);
                if (!relative.startsWith("target")) {
                    Path copy = folder.resolve(relative);
                    Files.createDirectories(copy.getParent());
                    Files.writeString(copy, withFreePorts(Files.readString(file)));
                }
            }
        }
    }

    private String withFreePorts(String text) throws IOException {
        if (ports.isEmpty()) {
            List<String> shown = List.of("5441", "5442", "7650", "7660", "8080", "8081", "8082", "8083");
            List<Integer> free = FreePorts.find(shown.size());
            shown.forEach(port -> ports.put(port, free.get(shown.indexOf(port))));
        }
        return PORT.matcher(text).replaceAll(port -> ports.get(port.group()).toString());
    }

    private Process shell(String script, Path output) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Path java = Path.of(System.getProperty("java.home"), "bin");
        shell.environment().merge("PATH", commands + ":" + java, (old, ours) -> ours + ":" + old);
        shell.environment().put("MAVEN_OPTS", MavenFolder.mavenOptions());
        shells.add(shell.start());
        return shells.get(shells.size() - 1);
    }

    private String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.(log|txt)"))
                    .toList()) {
                String text = Files.readString(file);
                all.append(file.getFileName()).append(":\n").append(text.substring(Math.max(0, text.length() - 5_000)));
            }
        }
        return all.toString();
    }

    private static List<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(text).results().toList();
    }
}
