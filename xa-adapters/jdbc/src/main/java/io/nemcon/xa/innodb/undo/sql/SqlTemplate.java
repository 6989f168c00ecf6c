package io.nemcon.xa.innodb.undo.sql;

import io.nemcon.xa.sql.SqlFiles;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A named section of a resource file with SQL, and the values of its {@code ${placeholders}}. Not thread-safe. */
public final class SqlTemplate {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");
    private static final Map<String, Map<String, String>> FILES = new ConcurrentHashMap<>();

    private final String template;
    private final Map<String, String> values = new HashMap<>();

    private SqlTemplate(String template) {
        this.template = template;
    }

    public static SqlTemplate of(String file, String section) {
        Map<String, String> sections = FILES.computeIfAbsent(file, SqlTemplate::read);
        return new SqlTemplate(Objects.requireNonNull(sections.get(section), section));
    }

    private static Map<String, String> read(String file) {
        Map<String, String> sections = new HashMap<>();
        SqlFiles.sections(SqlTemplate.class, file).forEach(one -> sections.put(one.title(), one.sql()));
        return sections;
    }

    public SqlTemplate with(String placeholder, Object value) {
        values.put(placeholder, value.toString());
        return this;
    }

    /** Fills the placeholders in one pass, so that values stay as they are even if they look like one. */
    public String text() {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found ->
                        Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)), found.group(1))));
    }

    /** Returns the {@link #text} with a line break at its end. */
    public String lines() {
        return text() + "\n";
    }
}
