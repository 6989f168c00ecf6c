package io.nemcon.cli.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.cli.backup.BackupCommand;
import io.nemcon.cli.redo.RedoCommand;
import io.nemcon.fixtures.process.FileModes;
import io.nemcon.server.config.NodeConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Commands find their group by options, variables and contexts. */
class ContextTest {

    private static final String SECRET = "correct-horse-battery";

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Path file = Path.of("");

    @BeforeEach
    void home() {
        environment.put("XDG_CONFIG_HOME", folder.toString());
        file = folder.resolve("nemcon/contexts.properties");
    }

    @Command(
            name = "nemcon",
            subcommands = {ContextCommand.class, Probe.class, BackupCommand.class, RedoCommand.class})
    private record Root(UserSettings userSettings) implements UserSettings.Heeded {}

    /** Prints what a command would use. */
    @Command(name = "probe")
    private static final class Probe implements Runnable {

        @Mixin
        private GroupFlags group = new GroupFlags();

        @CommandLine.Spec
        private CommandLine.Model.CommandSpec spec;

        @Override
        public void run() {
            try {
                spec.commandLine()
                        .getOut()
                        .println(group.endpoints() + " " + group.timeout(Duration.ofSeconds(7)) + " " + group.isJson()
                                + " " + group.security().trust() + " "
                                + group.security().secret());
            } catch (IllegalArgumentException bad) {
                throw new CommandLine.ParameterException(spec.commandLine(), bad.getMessage());
            }
        }
    }

    /** Returns what a command printed that has to succeed. */
    private String output(String... arguments) {
        assertThat(run(arguments)).as("%s", err).isZero();
        return out.toString().strip();
    }

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return new CommandLine(new Root(new UserSettings(environment, ContextFile.ofUser(environment))))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private String secret(String permissions) throws Exception {
        Path secret = Files.writeString(folder.resolve("group.secret"), SECRET + "\n");
        FileModes.set(secret, permissions);
        return secret.toString();
    }

    @Test
    void anOptionGoesBeforeAVariableAndAVariableBeforeTheContext() {
        assertThat(output("probe")).isEqualTo("[127.0.0.1:7650] PT7S false null null");

        output("context", "set", "prod", "--nodes", "tm1:7650,tm2:7650", "--timeout", "1m", "--output", "json");
        assertThat(output("probe")).startsWith("[tm1:7650, tm2:7650] PT1M true");

        environment.put("NEMCON_NODES", "tm3:7650");
        environment.put("NEMCON_TIMEOUT", "500");
        assertThat(output("probe")).startsWith("[tm3:7650] PT0.5S true");

        assertThat(output("probe", "--nodes", "a:1", "--nodes", "b:2,c:3", "--timeout", "2s", "--output", "table"))
                .startsWith("[a:1, b:2, c:3] PT2S false");
    }

    /** Else a command for production could end up at the test group that a variable still names. */
    @Test
    void aContextThatAnOptionNamesGoesBeforeTheVariables() throws Exception {
        output("context", "set", "prod", "--nodes", "tm1:7650");
        environment.put("NEMCON_NODES", "test1:7650");
        environment.put("NEMCON_SECRET_FILE", secret("rw-------"));
        environment.put("NEMCON_OUTPUT", "json");

        assertThat(output("probe")).isEqualTo("[test1:7650] PT7S true null " + SECRET);
        assertThat(output("probe", "--context", "prod")).isEqualTo("[tm1:7650] PT7S true null null");
        assertThat(output("probe", "--context", "none")).isEqualTo("[127.0.0.1:7650] PT7S true null null");
    }

    @Test
    void theFirstContextIsUsedAtOnceAndAnotherOneWhenItIsChosen() {
        output("context", "set", "prod", "--nodes", "tm1:7650");
        assertThat(err.toString()).contains("commands use context prod from now on");
        output("context", "set", "test", "--nodes", "test1:7650");
        assertThat(output("probe")).startsWith("[tm1:7650]");

        output("context", "use", "test");
        assertThat(output("probe")).startsWith("[test1:7650]");
        assertThat(output("context", "list").lines()).containsExactly("prod  tm1:7650", "* test  test1:7650");
        assertThat(output("context", "list", "--output", "json"))
                .startsWith("{\"current\":\"test\",\"contexts\":[{\"context\":\"prod\",\"nodes\":\"tm1:7650\",");

        environment.put("NEMCON_CONTEXT", "prod");
        assertThat(output("probe")).startsWith("[tm1:7650]");
        output("context", "use", "test");
        assertThat(err.toString()).contains("NEMCON_CONTEXT is set to 'prod', and overrides this choice");

        environment.remove("NEMCON_CONTEXT");
        output("context", "remove", "test");
        assertThat(output("probe")).startsWith("[127.0.0.1:7650]");
        output("context", "use", "prod");
        output("context", "use", "none");
        assertThat(output("probe")).startsWith("[127.0.0.1:7650]");
    }

    @Test
    void itShowsWhereASettingIsFrom() {
        output("context", "set", "prod", "--nodes", "tm1:7650", "--timeout", "3s");
        environment.put("NEMCON_TIMEOUT", "4s");

        assertThat(output("context", "show").lines())
                .contains("--nodes        tm1:7650  (context prod, nodes)", "--timeout      4s  (NEMCON_TIMEOUT)")
                .contains("--trust        -");
        assertThat(output("context", "show", "prod")).contains("3s  (context prod, timeout)");
    }

    @Test
    void aChangeLeavesWhatPeopleWroteAndOnlyTheOwnerReadsTheFile() throws Exception {
        Files.createDirectories(file.getParent());
        Files.writeString(file, """
                # ours
                current = prod
                prod.nodes = tm1:7650,\\
                    tm2:7650

                ! theirs
                prod.timeout : 5s
                """);
        assertThat(output("probe")).startsWith("[tm1:7650, tm2:7650] PT5S");

        output("context", "set", "prod", "--nodes", "tm9:7650", "--timeout", "");
        output("context", "set", "test", "--nodes", "test1:7650");

        assertThat(file).hasContent("""
                        # ours
                        current = prod
                        prod.nodes=tm9:7650

                        ! theirs
                        test.nodes=test1:7650
                        """);
        if (FileModes.SUPPORTED) {
            assertThat(FileModes.of(file)).isEqualTo("rw-------");
        }
        try (var files = Files.list(file.getParent())) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void pathsInTheFileStartAtItsFolderAndThoseOfTheCommandAreKeptWhole() throws Exception {
        Files.createDirectories(file.getParent());
        Files.writeString(file.resolveSibling("ca.pem"), "any");
        Files.writeString(file, "current=prod\nprod.trust=ca.pem\n");
        assertThat(output("probe")).contains(file.resolveSibling("ca.pem").toString());

        output("context", "set", "prod", "--trust", "pom.xml");
        assertThat(Files.readString(file))
                .contains("prod.trust="
                        + Path.of("pom.xml").toAbsolutePath().toString().replace("\\", "\\\\"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the warning is about POSIX permissions")
    void aSecretThatOthersCanReadIsNotTakenIntoAContextAndWarnedAboutElsewhere() throws Exception {
        String open = secret("rw-r--r--");

        assertThat(run("context", "set", "prod", "--secret-file", open)).isEqualTo(2);
        assertThat(err.toString()).contains("every user of this machine can read " + open, "chmod o= " + open);
        assertThat(file).doesNotExist();

        assertThat(output("probe", "--secret-file", open)).endsWith(SECRET);
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("nemcon probe: every user")
                .doesNotContain(SECRET);

        secret("rw-r-----");
        assertThat(output("probe", "--secret-file", open)).endsWith(SECRET);
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void whatCanNotBeUsedIsRefusedByName() throws Exception {
        output("context", "set", "prod", "--nodes", "tm1:7650");
        for (List<String> one : List.of(
                List.of("probe --context prdo", "there is no context 'prdo'", "the existing ones are prod"),
                List.of("probe --timeout soon", "--timeout soon: a duration is a number", "means milliseconds"),
                List.of("probe --nodes tm1", "--nodes tm1: \"tm1\" is not host:port"),
                List.of("context use prdo", "there is no context 'prdo'; the existing ones are prod"),
                List.of("context remove prdo", "there is no context 'prdo'"),
                List.of("context set none --nodes a:1", "'none' can't be the name"),
                List.of("context set a.b --nodes a:1", "'a.b' can't be the name"),
                List.of("context set prod", "give at least one setting"),
                List.of("context set prod --nodes a", "--nodes a: \"a\" is not host:port"),
                List.of("context set prod --trust no.pem", "no.pem: there is no such file"),
                List.of("context set prod --certificate pom.xml", "a certificate and its private key must be set"),
                List.of("context set prod --output xml", "--output xml: the value must be table or json"))) {
            assertThat(run(one.get(0).split(" "))).as(one.get(0)).isEqualTo(2);
            assertThat(err.toString()).contains(one.subList(1, one.size()));
        }

        environment.put("NEMCON_OUTPUT", "xml");
        assertThat(run("probe")).isEqualTo(2);
        assertThat(err.toString()).contains("NEMCON_OUTPUT xml: the value must be table or json");

        Files.writeString(file, "prod.secret=" + SECRET + "\n");
        assertThat(run("context", "list")).isEqualTo(2);
        assertThat(err.toString())
                .contains("unknown key 'prod.secret'", "set secretFile to its path")
                .doesNotContain(SECRET);
    }

    @Test
    void aContextThatIsGoneStopsOnlyWhatAsksAGroup() {
        output("context", "set", "prod", "--nodes", "tm1:7650", "--output", "json");
        environment.put("NEMCON_CONTEXT", "gone");

        assertThat(run("probe")).isEqualTo(2);
        assertThat(err.toString()).contains("there is no context 'gone'");
        assertThat(output("context", "list")).contains("prod");
        assertThat(run("backup", "show", "none")).isEqualTo(1);

        environment.put("NEMCON_OUTPUT", "xml");
        assertThat(run("backup", "show", "none")).isEqualTo(2);
        assertThat(err.toString()).contains("NEMCON_OUTPUT xml: the value must be table or json");
    }

    /** The database may be a copy to try it out, and the group that of production. */
    @Test
    void whoPutsBackWhatADatabaseLostTouchesOnlyAGroupThatAnOptionNames() {
        environment.put("NEMCON_NODES", "nowhere");
        String[] apply = {"redo", "apply", "--from", folder.resolve("none").toString()};

        run(apply);
        assertThat(err.toString()).isNotEmpty().doesNotContain("nowhere");
        run(Stream.concat(Stream.of(apply), Stream.of("--context", "prod")).toArray(String[]::new));
        assertThat(err.toString()).contains("there is no context 'prod'");
    }

    @Test
    void aNodeTakesNoneOfTheVariablesForAMistake() {
        Map<String, String> all =
                Arrays.stream(GroupKey.values()).collect(Collectors.toMap(GroupKey::variable, key -> "any"));
        all.put(UserSettings.CONTEXT, "prod");
        all.put("NEMCON_NODE", "any");

        assertThatThrownBy(() -> NodeConfig.read(null, all, List.of())) // for it has no folder
                .hasMessageContaining("the variable NEMCON_NODE is unknown")
                .message()
                .hasLineCount(2);
    }
}
