package io.nemcon.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.demo.Launcher;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Generates the tables of docs/reference/settings.md and docs/reference/advanced.md from comments, constants and the
 * help of commands, and checks that the pages have them. {@code -Dtranscripts.update=true} writes them into the pages.
 * A setting is on the second page if advanced-settings.txt names it, and otherwise on the first.
 */
class ReferencePageTest {
    private static final Path CHECKOUT = Path.of("../../../..");
    private static final Path LISTS = Path.of("src/test/resources/io/nemcon/manual");
    private static final String STARTER = "xa-adapters/spring-boot-starter";
    private static final String COMMENT = "/\\*\\*((?:(?!\\*/).)*+)\\*/\\s*";

    /** A key in a command's help: its name, its default, and its meaning up to the next key or paragraph. */
    private static final Pattern KEY =
            Pattern.compile("(?m)^  (\\S+)  \\(\\w+(?:, default (.*))?\\)\n((?:.+\n)+?)(?=  \\S+  \\(|\n|\\z)");

    /** The properties that mean the same as the method of their name. The page describes each pair once. */
    private static final Pattern LIKE_ITS_METHOD = Pattern.compile("nemcon\\.(?:"
            + "secret|trust|read-from|(?:transaction|request|close)-timeout|session-ttl|\\w+-max"
            + "|datasource\\.NAME\\.(?:answer-timeout|one-phase-witness|server-timeouts|witness-schema)"
            + "|outbox\\.(?:owner|other-owners|adopt))");

    private static final Pattern OTHER_PROTOCOL = Pattern.compile("(?i)zookeeper|eureka|consul");

    /** A row of a table of settings. Its default is Markdown, and empty if there is none. */
    private record Setting(String name, String byDefault, String description) {
        String row() {
            return "`" + name + "` | " + byDefault + " | " + description;
        }

        /** Returns the start of the signature of the method that has this property's name. */
        String method() {
            return Pattern.compile("-(\\w)")
                            .matcher(name.substring(name.lastIndexOf('.') + 1))
                            .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT))
                    + "(";
        }
    }

    @Test
    void theSettingsPageHasWhatTheCodeSays() throws Exception {
        List<String> advanced = advancedSettings();
        Map<String, String> tables = settings(name -> !advanced.contains(name));
        tables.put("reasons", reasons());
        tables.put("limits", limits("limits.txt"));

        check(CHECKOUT.resolve("docs/reference/settings.md"), tables);
    }

    @Test
    void thePageForAdvancedUseHasWhatTheCodeSays() throws Exception {
        List<String> advanced = advancedSettings();
        Map<String, String> tables = settings(advanced::contains);
        tables.put("limits", limits("advanced-limits.txt"));

        assertThat(String.join("", tables.values())).contains(advanced);
        check(CHECKOUT.resolve("docs/reference/advanced.md"), tables);
    }

    private static List<String> advancedSettings() throws IOException {
        return Files.readAllLines(LISTS.resolve("advanced-settings.txt")).stream()
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Returns the tables of the settings with these names, by their markers. A table without rows is left out. */
    private static Map<String, String> settings(Predicate<String> shown) throws IOException {
        Map<String, String> client = methods("tm/client", "client.NemconConfig");
        Map<String, String> dataSource = methods("xa-adapters/jdbc", "xa.NemconDataSourceBuilder");
        Map<String, String> outbox = methods("participant-agent", "agent.outbox.OutboxSettings");
        Map<String, String> methods = new LinkedHashMap<>(client);
        methods.putAll(dataSource);
        methods.putAll(outbox);
        List<Setting> properties = only(shown, springProperties().toList());
        List<Setting> node = only(shown, keys("server"));

        Map<String, String> tables = new LinkedHashMap<>();
        tables.put("spring", settingsTable("property", properties.stream().map(one -> described(one, methods))));
        tables.put("client", methodsTable(client, shown, properties));
        tables.put("data source", methodsTable(dataSource, shown, properties));
        tables.put("outbox", methodsTable(outbox, shown, properties));
        tables.put("server", settingsTable("key", withEqualPortKeysJoined(node)));
        tables.put("agent", agentKeys(only(shown, keys("agent")), node));
        tables.values().removeIf(String::isEmpty);
        return tables;
    }

    private static List<Setting> only(Predicate<String> shown, List<Setting> settings) {
        assertThat(settings).hasSizeGreaterThan(10);
        return settings.stream().filter(setting -> shown.test(setting.name())).toList();
    }

    private static void check(Path file, Map<String, String> tables) throws IOException {
        String page = Files.readString(file);
        for (Map.Entry<String, String> table : tables.entrySet()) {
            String marker = "<!-- generated: " + table.getKey() + " -->\n";
            assertThat(page).contains(marker);
            page = page.replaceFirst(
                    "(?s)" + marker + ".*?<!-- end -->",
                    Matcher.quoteReplacement(marker + "\n" + table.getValue() + "\n<!-- end -->"));
        }

        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(file, page);
        }
        assertThat(file).as("run this test with -Dtranscripts.update=true").hasContent(page);
    }

    /** Returns the descriptions of a builder's methods by their signatures. */
    private static Map<String, String> methods(String module, String type) throws IOException {
        String name = type.substring(type.lastIndexOf('.') + 1);
        String setter = COMMENT + "public (?:static )?" + name + " (\\w+\\([^)]*\\))";
        Map<String, String> methods = new LinkedHashMap<>();
        find(setter, source(module, type))
                .forEach(one -> methods.put(
                        one.group(2),
                        capitalized(
                                text(one.group(1)).replaceFirst("^Sets ", "").replace(" Default: none.", ""))));
        assertThat(methods).as(type).hasSizeGreaterThan(4);
        return methods;
    }

    /** Gives a property the description of its method, which has more detail, if the two mean the same. */
    private static Setting described(Setting property, Map<String, String> methods) {
        if (!LIKE_ITS_METHOD.matcher(property.name()).matches()) {
            return property;
        }
        List<String> signatures = methods.keySet().stream()
                .filter(signature -> signature.startsWith(property.method()))
                .toList();
        assertThat(signatures).as("the methods for %s", property.name()).hasSize(1);
        String description = methods.get(signatures.get(0));
        return new Setting(
                property.name(),
                property.byDefault(),
                property.byDefault().isEmpty() ? description : description.replaceFirst(" Default: [^.]*\\.", ""));
    }

    private static String methodsTable(Map<String, String> methods, Predicate<String> shown, List<Setting> properties) {
        List<String> signatures = methods.keySet().stream()
                .filter(signature -> shown.test(signature.substring(0, signature.indexOf('('))))
                .toList();
        if (signatures.isEmpty()) {
            return "";
        }
        List<String> shared = signatures.stream()
                .filter(signature -> properties.stream()
                        .filter(one -> LIKE_ITS_METHOD.matcher(one.name()).matches())
                        .anyMatch(one -> signature.startsWith(one.method())))
                .toList();
        Stream<String> own = signatures.stream()
                .filter(signature -> !shared.contains(signature))
                .map(signature -> code(withoutParameterNames(signature)) + " | " + methods.get(signature));
        Stream<String> others = jointRow(
                shared.stream().map(ReferencePageTest::withoutParameterNames).toList(),
                " | See the [Spring Boot properties](#spring-boot-properties) with the same names.");
        return table("method | description", Stream.concat(own, others));
    }

    /** Returns one row for these settings, which another table describes, or no row if there are none. */
    private static Stream<String> jointRow(List<String> names, String cells) {
        return names.isEmpty() ? Stream.empty() : Stream.of(codeList(names.stream()) + cells);
    }

    private static String withoutParameterNames(String signature) {
        return signature.replaceAll(" \\w+([,)])", "$1");
    }

    private static Stream<Setting> springProperties() throws IOException {
        String database = source(STARTER, "spring.boot.datasource.DatabaseProperties");
        int liquibase = database.indexOf("* Liquibase settings of one database");
        String metadata = Files.readString(CHECKOUT.resolve(
                STARTER + "/src/main/resources/META-INF/additional-spring-configuration-metadata.json"));
        String entry = "\"name\": \"(.*?)\".*?\"description\": \"(.*?)\"(?:,\\s*\"defaultValue\": (\\w+))?";
        return Stream.of(
                        components("nemcon.", source(STARTER, "spring.boot.NemconProperties")),
                        components("nemcon.datasource.NAME.", database.substring(0, liquibase)),
                        components("nemcon.datasource.NAME.liquibase.", database.substring(liquibase)),
                        components("nemcon.services.", source(STARTER, "spring.boot.services.ServicesProperties")),
                        components("nemcon.discovery.", source(STARTER, "spring.boot.cloud.DiscoveryProperties")),
                        components("nemcon.locks.", source(STARTER, "spring.boot.locking.LockProperties")),
                        find(entry, metadata).map(one -> setting(one.group(1), one.group(3), one.group(2))))
                .flatMap(part -> part);
    }

    /** Returns the documented components of a record, each with the value of its annotation DefaultValue. */
    private static Stream<Setting> components(String prefix, String source) {
        String record = source.substring(0, source.indexOf(") {", source.indexOf("public record ")) + 1);
        return find("@param (\\w+) (.*?)(?=\n\\s*\\*(?: @param|/))", record)
                .map(parameter -> setting(
                        prefix + parameter.group(1).replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT),
                        find("@DefaultValue\\(\"([^\"]*)\"\\)\\s+\\S+ " + parameter.group(1) + "[,)]", record)
                                .map(value -> value.group(1))
                                .findFirst()
                                .orElse(null),
                        text(parameter.group(2))));
    }

    private static List<Setting> keys(String command) {
        CommandLine help = Launcher.commandLine().getSubcommands().get(command);
        help.setUsageHelpWidth(1_000);
        return KEY.matcher(help.getUsageMessage(CommandLine.Help.Ansi.OFF).replace(System.lineSeparator(), "\n"))
                .results()
                .map(key ->
                        setting(key.group(1), key.group(2), key.group(3).strip().replaceAll("\\s+", " ")))
                .map(ReferencePageTest::withDefaultInItsColumn)
                .toList();
    }

    private static Setting withDefaultInItsColumn(Setting key) {
        Matcher end = Pattern.compile("(.*) \\(default: (.*)\\)").matcher(key.description());
        return end.matches() ? new Setting(key.name(), end.group(2).replaceFirst("^none$", ""), end.group(1)) : key;
    }

    /** Gives one row to the keys of the ports for other protocols that differ only in the name of the protocol. */
    private static Stream<Setting> withEqualPortKeysJoined(List<Setting> keys) {
        Map<String, List<Setting>> equal = keys.stream()
                .collect(Collectors.groupingBy(
                        key -> OTHER_PROTOCOL.matcher(key.row()).replaceAll(""),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return equal.values().stream()
                .map(same -> same.size() == 1
                        ? same.get(0)
                        : new Setting(
                                same.stream().map(Setting::name).collect(Collectors.joining("`, `")),
                                same.get(0).byDefault(),
                                same.get(0)
                                        .description()
                                        .replaceAll("(ZooKeeper|Eureka)'s", "that protocol's")
                                        .replaceAll("for (zookeeper|eureka)\\.certificate", "for that certificate")));
    }

    private static String agentKeys(List<Setting> agent, List<Setting> node) {
        Stream<String> own = agent.stream().filter(key -> !node.contains(key)).map(Setting::row);
        List<String> shared =
                agent.stream().filter(node::contains).map(Setting::name).toList();
        return table("key | default | description", Stream.concat(own, jointRow(shared, " | | as for a node")));
    }

    private static String reasons() throws IOException {
        return longTable(
                "reason | meaning",
                find(COMMENT + "([A-Z_]+)\\b", source("tm/core", "core.protocol.Reason"))
                        .filter(one -> !one.group(2).equals("NONE"))
                        .map(one -> "`" + one.group(2) + "` | " + text(one.group(1))));
    }

    /**
     * Each line of the file names a constant that users can run into, and describes it. A line that begins with
     * {@code #} is the heading of the next table.
     */
    private static String limits(String file) throws Exception {
        List<String> tables = new ArrayList<>();
        String limits = Files.readString(LISTS.resolve(file));
        for (String part : limits.split("\\R\\R")) {
            List<String> lines = part.lines().toList();
            List<String> rows = new ArrayList<>();
            for (String line : lines.subList(1, lines.size())) {
                int space = line.indexOf(' ');
                int dot = line.lastIndexOf('.', space);
                Class<?> type = Class.forName("io.nemcon." + line.substring(0, dot));
                rows.add(line.substring(space + 1) + " | " + number(constant(type, line.substring(dot + 1, space))));
            }
            assertThat(lines.get(0)).startsWith("# ");
            tables.add(table(lines.get(0).substring(2) + " | limit", rows.stream()));
        }
        assertThat(limits.lines()).hasSizeGreaterThan(10);
        return String.join("\n", tables);
    }

    private static Object constant(Class<?> type, String name) {
        try {
            return field(type, name).get(null);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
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

    private static String number(Object value) {
        return String.format(Locale.ROOT, "%,d", ((Number) value).longValue());
    }

    private static Setting setting(String name, String byDefault, String description) {
        return new Setting(name, byDefault == null ? "" : code(byDefault), description);
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private static String codeList(Stream<String> names) {
        return names.map(ReferencePageTest::code).collect(Collectors.joining(", "));
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private static String settingsTable(String kind, Stream<Setting> settings) {
        return table(kind + " | default | description", settings.map(Setting::row));
    }

    private static String longTable(String heading, Stream<String> rows) {
        List<String> all = rows.toList();
        assertThat(all).as(heading).hasSizeGreaterThan(10);
        return table(heading, all.stream());
    }

    private static String table(String heading, Stream<String> rows) {
        return Stream.concat(Stream.of(heading, heading.replaceAll("[^| ][^|]*[^| ]", "---")), rows)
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
