package io.nemcon.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.NemconConfig;
import io.nemcon.core.text.Durations;
import io.nemcon.demo.Launcher;
import io.nemcon.server.raft.RaftLimits;
import io.nemcon.wire.WireLimits;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Generates the tables of docs/reference/settings.md from comments, constants and the help of commands, and checks that the page
 * has them. {@code -Dtranscripts.update=true} writes them into the page.
 */
class ReferencePageTest {
    private static final Path CHECKOUT = Path.of("../../../..");
    private static final Path PAGE = CHECKOUT.resolve("docs/reference/settings.md");
    private static final String STARTER = "xa-adapters/spring-boot-starter";
    private static final String COMMENT = "/\\*\\*((?:(?!\\*/).)*+)\\*/\\s*";

    /** A key in a command's help: its name, its default, and its meaning up to the next key or paragraph. */
    private static final Pattern KEY =
            Pattern.compile("(?m)^  (\\S+)  \\(\\w+(?:, default (.*))?\\)\n((?:.+\n)+?)(?=  \\S+  \\(|\n|\\z)");

    /** The page has the formula of these limits, because their value differs between machines. */
    private static final Map<String, String> DEPENDING_ON_THE_MACHINE =
            Map.of("sendingBytesMax", "half of the maximum heap, and at least 67,108,864");

    @Test
    void thePageHasWhatTheCodeSays() throws Exception {
        Map<String, String> tables = new LinkedHashMap<>();
        tables.put("client", methods("tm/client", "client.NemconConfig"));
        tables.put("data source", methods("xa-adapters/jdbc", "xa.NemconDataSourceBuilder"));
        tables.put("outbox", methods("participant-agent", "agent.outbox.OutboxSettings"));
        tables.put("spring", springProperties());
        tables.put("server", keys("server"));
        tables.put("agent", keys("agent"));
        tables.put("reasons", reasons());
        tables.put("limits", limits());
        tables.put("limits of processes", limitsOfProcesses());

        String page = Files.readString(PAGE);
        for (Map.Entry<String, String> table : tables.entrySet()) {
            String marker = "<!-- generated: " + table.getKey() + " -->\n";
            assertThat(page).contains(marker);
            page = page.replaceFirst(
                    "(?s)" + marker + ".*?<!-- end -->",
                    Matcher.quoteReplacement(marker + "\n" + table.getValue() + "\n<!-- end -->"));
        }

        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(PAGE, page);
        }
        assertThat(PAGE).as("run this test with -Dtranscripts.update=true").hasContent(page);
    }

    private static String methods(String module, String type) throws IOException {
        String name = type.substring(type.lastIndexOf('.') + 1);
        String setter = COMMENT + "public (?:static )?" + name + " (\\w+\\([^)]*\\))";
        return table(
                "method | description",
                find(setter, source(module, type)).map(one -> "`" + one.group(2) + "` | " + text(one.group(1))));
    }

    private static String springProperties() throws IOException {
        String database = source(STARTER, "spring.boot.DatabaseProperties");
        int liquibase = database.indexOf("public static class Liquibase");
        String metadata = Files.readString(CHECKOUT.resolve(
                STARTER + "/src/main/resources/META-INF/additional-spring-configuration-metadata.json"));
        String entry = "\"name\": \"(.*?)\".*?\"description\": \"(.*?)\"(?:,\\s*\"defaultValue\": (\\w+))?";
        Stream<String> rows = Stream.of(
                        fields("nemcon.", source(STARTER, "spring.boot.NemconProperties")),
                        fields("nemcon.datasource.NAME.", database.substring(0, liquibase)),
                        fields("nemcon.datasource.NAME.liquibase.", database.substring(liquibase)),
                        fields("nemcon.services.", source(STARTER, "spring.boot.services.ServicesProperties")),
                        fields("nemcon.discovery.", source(STARTER, "spring.boot.cloud.DiscoveryProperties")),
                        fields("nemcon.locks.", source(STARTER, "spring.boot.locking.LockProperties")),
                        find(entry, metadata).map(one -> row(one.group(1), one.group(3), one.group(2))))
                .flatMap(part -> part);
        return table("property | default | description", rows);
    }

    private static Stream<String> fields(String prefix, String source) {
        return find(COMMENT + "(?:@\\w+\\s*)?private ([^;=(]+) (\\w+)(?: = ([^;]+))?;", source)
                .map(field -> row(
                        prefix + field.group(3).replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT),
                        field.group(2).equals("boolean") && field.group(4) == null ? "false" : value(field.group(4)),
                        text(field.group(1))));
    }

    /** Returns a field's initial value as it is written in a properties file, or null for an empty one. */
    private static String value(String initializer) {
        if (initializer == null || initializer.endsWith("()")) {
            return null;
        }
        if (initializer.equals("NemconConfig.CLOSE_TIMEOUT")) {
            return NemconConfig.CLOSE_TIMEOUT.toSeconds() + "s";
        }
        if (initializer.equals("NemconConfig.TRANSACTION_TIMEOUT")) {
            return NemconConfig.TRANSACTION_TIMEOUT.toSeconds() + "s";
        }
        if (initializer.startsWith("Duration.ofSeconds(")) {
            return initializer.replaceAll("\\D", "") + "s";
        }
        return initializer.contains("\"")
                ? initializer.split("\"")[1]
                : initializer.substring(initializer.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    private static String keys(String command) {
        CommandLine help = Launcher.commandLine().getSubcommands().get(command);
        help.setUsageHelpWidth(1_000);
        return table(
                "key | default | description",
                KEY.matcher(help.getUsageMessage())
                        .results()
                        .map(key -> row(
                                key.group(1), key.group(2), key.group(3).strip().replaceAll("\\s+", " "))));
    }

    private static String reasons() throws IOException {
        return table(
                "reason | meaning",
                find(COMMENT + "([A-Z_]+)\\b", source("tm/core", "core.protocol.Reason"))
                        .filter(one -> !one.group(2).equals("NONE"))
                        .map(one -> "`" + one.group(2) + "` | " + text(one.group(1))));
    }

    /**
     * Lists every public constant of the core that is a maximum or minimum, and the limits of the log and the network.
     */
    private static String limits() throws Exception {
        List<String> rows = new ArrayList<>();
        Path root = CHECKOUT.resolve("tm/core/src/main/java");
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".java"))
                    .sorted()
                    .toList()) {
                String type =
                        root.relativize(file).toString().replace(".java", "").replace('/', '.');
                String constant = "(?:" + COMMENT + ")?public static final \\w+ (\\w+_M(?:AX|IN)) =";
                for (MatchResult one : find(constant, Files.readString(file)).toList()) {
                    assertThat(one.group(1))
                            .as("the comment of %s in %s", one.group(2), type)
                            .isNotNull();
                    rows.add(text(one.group(1)) + " | "
                            + number(field(Class.forName(type), one.group(2)).get(null)));
                }
            }
        }
        rows.addAll(components(source("tm/server", "server.raft.RaftLimits"), RaftLimits.standard(), "Log"));
        rows.addAll(components(source("tm/wire", "wire.WireLimits"), WireLimits.defaults(), "Network"));
        return table("limit | value", rows.stream());
    }

    /** Each line of limits.txt names a constant that users can run into, and describes it. */
    private static String limitsOfProcesses() throws Exception {
        List<String> rows = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/io/nemcon/manual/limits.txt"))) {
            int space = line.indexOf(' ');
            int dot = line.lastIndexOf('.', space);
            Field constant =
                    field(Class.forName("io.nemcon." + line.substring(0, dot)), line.substring(dot + 1, space));
            rows.add(line.substring(space + 1) + " | " + number(constant.get(null)));
        }
        return table("limit | value", rows.stream());
    }

    private static Field field(Class<?> outer, String name) {
        Field field = Stream.concat(Stream.of(outer), Stream.of(outer.getDeclaredClasses()))
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(one -> one.getName().equals(name))
                .reduce((one, other) -> {
                    throw new AssertionError(outer + " has two constants " + name);
                })
                .orElseThrow();
        field.setAccessible(true);
        return field;
    }

    private static List<String> components(String source, Record limits, String area) throws Exception {
        List<String> rows = new ArrayList<>();
        for (RecordComponent component : limits.getClass().getRecordComponents()) {
            String comment = find("@param " + component.getName() + " (.*?)(?=\\* @|\\*/)", source)
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            String value = DEPENDING_ON_THE_MACHINE.getOrDefault(
                    component.getName(), number(component.getAccessor().invoke(limits)));
            rows.add(area + ", `" + component.getName() + "`: " + text(comment) + " | " + value);
        }
        return rows;
    }

    private static String number(Object value) {
        return value instanceof Duration duration
                ? Durations.exact(duration.toMillis())
                : String.format(Locale.ROOT, "%,d", ((Number) value).longValue());
    }

    private static String row(String name, String byDefault, String description) {
        return "`" + name + "` | " + (byDefault == null ? "" : "`" + byDefault + "`") + " | " + description;
    }

    private static String table(String heading, Stream<String> rows) {
        List<String> all = rows.toList();
        assertThat(all).as(heading).hasSizeGreaterThan(heading.startsWith("method") ? 4 : 10);
        return Stream.concat(Stream.of(heading, heading.replaceAll("\\w+", "---")), all.stream())
                .map(row -> "| " + row + " |\n")
                .collect(Collectors.joining());
    }

    /** Turns a Javadoc comment, without its block tags, into one line of Markdown. */
    private static String text(String comment) {
        return comment.replaceAll("(?s)\\*\\s+@(param|throws|return).*", "")
                .replaceAll("\\s*\n\\s*\\*?", " ")
                .replaceAll("\\{@\\w+\\s+#?([^}]*)}", "`$1`")
                .replace('#', '.')
                .replace("<p>", "")
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String source(String module, String type) throws IOException {
        return Files.readString(
                CHECKOUT.resolve(module + "/src/main/java/io/nemcon/" + type.replace('.', '/') + ".java"));
    }

    private static Stream<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(text).results();
    }
}
