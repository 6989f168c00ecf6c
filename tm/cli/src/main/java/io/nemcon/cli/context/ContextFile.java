package io.nemcon.cli.context;

import io.nemcon.wire.config.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The file with a user's contexts: {@code current=NAME}, and {@code NAME.nodes=...} and so on for each. People may edit
 * it too, so a change leaves all other lines as they are. It is replaced as a whole, and never half written.
 */
record ContextFile(Path path) {

    private static final String CURRENT = "current";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");

    private static final List<String> HEAD =
            List.of("# Groups that the commands of nemcon talk to: see 'nemcon context --help'.", "");

    /** Returns the file of a user, whose home is where the shell has it, and not where the JVM looks. */
    static ContextFile ofUser(Map<String, String> environment) {
        String configured = environment.getOrDefault("XDG_CONFIG_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        Path folder = configured.isEmpty()
                ? Path.of(home.isEmpty() ? System.getProperty("user.home") : home, ".config")
                : Path.of(configured);
        return new ContextFile(folder.resolve("nemcon").resolve("contexts.properties"));
    }

    /** @throws IllegalArgumentException if no context can have this name */
    static String checked(String name) {
        if (!NAME.matcher(name).matches() || name.equals(Contexts.NONE) || name.equals(CURRENT)) {
            throw new IllegalArgumentException("'" + name + "' can't be the name of a context: use up to 63 letters,"
                    + " digits, - and _, and neither '" + Contexts.NONE + "' nor '" + CURRENT + "'");
        }
        return name;
    }

    /**
     * Returns the contexts; none if there is no file.
     *
     * @throws IllegalArgumentException if the file is wrong; the message is for the user
     */
    Contexts read() {
        Map<String, Map<GroupKey, String>> all = new TreeMap<>();
        Properties lines = Files.exists(path) ? properties(text()) : new Properties();
        for (String line : lines.stringPropertyNames()) {
            int dot = line.lastIndexOf('.');
            if (!line.equals(CURRENT)) {
                GroupKey key = GroupKey.find(line.substring(dot + 1))
                        .filter(known -> dot > 0)
                        .orElseThrow(() -> unknown(line));
                all.computeIfAbsent(line.substring(0, dot), name -> new EnumMap<>(GroupKey.class))
                        .put(key, lines.getProperty(line).strip());
            }
        }
        return new Contexts(lines.getProperty(CURRENT, "").strip(), new TreeMap<>(all));
    }

    private String text() {
        try {
            return TextFile.read(path);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(path + " can't be read: " + unreadable.getMessage(), unreadable);
        }
    }

    private Properties properties(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
            return properties;
        } catch (IllegalArgumentException badEscape) {
            throw new IllegalArgumentException(
                    path + ": to write a backslash, double it (" + badEscape.getMessage() + ")", badEscape);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private IllegalArgumentException unknown(String line) {
        String keys = Arrays.stream(GroupKey.values()).map(GroupKey::key).collect(Collectors.joining(", "));
        return new IllegalArgumentException(path + " has an unknown key '" + line + "': the keys of a context are "
                + keys
                + ", such as prod.nodes. Put a secret in a separate file, and set secretFile to its path");
    }

    /** Returns a setting of a context with what it takes to use it. Relative paths start at the file's folder. */
    UserValue value(String name, GroupKey key, String text) {
        return new UserValue(
                key,
                text,
                "context " + name + ", " + key.key(),
                path.toAbsolutePath().resolveSibling(""));
    }

    /** Makes this the current context. */
    void use(String name) throws IOException {
        change(Map.of(CURRENT, name));
    }

    /** Changes settings of a context, and creates it if it is new. An empty text removes a setting. */
    void set(String name, Map<GroupKey, String> settings) throws IOException {
        Map<String, String> changes = new LinkedHashMap<>();
        settings.forEach((key, text) -> changes.put(name + "." + key.key(), text));
        change(changes);
    }

    void remove(String name) throws IOException {
        Map<String, String> changes = new LinkedHashMap<>();
        for (GroupKey key : GroupKey.values()) {
            changes.put(name + "." + key.key(), "");
        }
        if (read().current().equals(name)) {
            changes.put(CURRENT, "");
        }
        change(changes);
    }

    private void change(Map<String, String> changes) throws IOException {
        Map<String, String> left = new LinkedHashMap<>(changes);
        List<String> lines = new ArrayList<>();
        for (String line : Files.exists(path) ? wholeLines(text()) : HEAD) {
            String key = keyOf(line);
            if (key == null || !changes.containsKey(key)) {
                lines.add(line);
            } else {
                add(lines, key, left.remove(key));
            }
        }
        left.forEach((key, text) -> add(lines, key, text));
        replace(String.join("\n", lines) + "\n");
    }

    private static void add(List<String> lines, String key, @Nullable String text) {
        if (text != null && !text.isEmpty()) {
            lines.add(key + "=" + text.replace("\\", "\\\\"));
        }
    }

    /** Returns the lines, each with those that continue it. */
    private static List<String> wholeLines(String text) {
        List<String> whole = new ArrayList<>();
        String begun = "";
        for (String line : text.lines().toList()) {
            boolean comment = begun.isEmpty() && line.strip().matches("[#!].*");
            int slashes = line.length() - line.replaceFirst("\\\\+$", "").length();
            begun += line;
            if (!comment && slashes % 2 == 1) {
                begun += "\n";
            } else {
                whole.add(begun);
                begun = "";
            }
        }
        if (!begun.isEmpty()) {
            whole.add(begun);
        }
        return whole;
    }

    /** Returns the key that a line sets; null if it sets none. */
    private @Nullable String keyOf(String line) {
        return properties(line).stringPropertyNames().stream().findFirst().orElse(null);
    }

    /** Writes a new file, which only its owner can read, and puts it in place of the old one. */
    private void replace(String text) throws IOException {
        Path real = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
        Path folder = Files.createDirectories(real.resolveSibling(""));
        Path written = Files.createTempFile(folder, "contexts-", ".new");
        try {
            Files.writeString(written, text);
            Files.move(written, real, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(written);
        }
    }
}
