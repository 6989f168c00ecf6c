package io.nemcon.xa.postgresql.undo;

import io.nemcon.xa.sql.SqlFiles;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The SQL statements that are the same in every database, read from resource files. A line that begins with three
 * hyphens begins a statement, and says what it is for.
 */
final class FixedSql {

    private static final List<String> FILES = List.of(
            "tables.sql",
            "runtime.sql",
            "columns.sql",
            "guards.sql",
            "images.sql",
            "capture.sql",
            "kept.sql",
            "takeback.sql",
            "undo.sql",
            "views.sql",
            "fitness.sql",
            "upkeep.sql",
            "changes.sql");

    /** Matches the functions that are generated for each table too, with a placeholder in place of each number. */
    private static final Pattern FUNCTION = Pattern.compile("create or replace function nemcon\\.([\\w%$]+)\\(");

    private FixedSql() {}

    /** Returns a pattern for the names of all functions that these statements create, directly or for a table. */
    static Pattern functionNames() {
        return Pattern.compile(steps().stream()
                .flatMap(step -> FUNCTION.matcher(step.sql()).results())
                .map(found -> found.group(1).replaceAll("%(\\d\\$)?s", "[0-9a-f]+"))
                .filter(name -> !name.startsWith("["))
                .collect(Collectors.joining("|")));
    }

    static List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (String file : FILES) {
            for (SqlFiles.Section section : SqlFiles.sections(FixedSql.class, file)) {
                String sql = section.sql();
                steps.add(new Step(section.title(), sql.substring(0, sql.length() - 1))); // without its semicolon
            }
        }
        return steps;
    }

    /** Returns a checksum that tells versions of these statements apart. */
    static String form(List<Step> steps) {
        CRC32 sum = new CRC32();
        steps.forEach(step -> sum.update(step.sql().getBytes(StandardCharsets.UTF_8)));
        return Long.toHexString(sum.getValue());
    }
}
