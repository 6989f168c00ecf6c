package io.nemcon.xa.postgresql.undo;

import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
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

    private static final String MARK = "---";

    private FixedSql() {}

    static List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (String file : FILES) {
            steps.addAll(parse(read(file)));
        }
        return steps;
    }

    /** Returns a checksum that tells versions of these statements apart. */
    static String form(List<Step> steps) {
        CRC32 sum = new CRC32();
        steps.forEach(step -> sum.update(step.sql().getBytes(StandardCharsets.UTF_8)));
        return Long.toHexString(sum.getValue());
    }

    private static List<Step> parse(String text) {
        List<Step> steps = new ArrayList<>();
        StringBuilder why = new StringBuilder();
        StringBuilder sql = new StringBuilder();
        for (String line : (text + "\n" + MARK).split("\n", -1)) {
            if (!line.startsWith(MARK)) {
                sql.append(line).append('\n');
                continue;
            }
            String statement = sql.toString().strip();
            if (!statement.isEmpty()) {
                steps.add(new Step(why.toString().strip(), statement.substring(0, statement.length() - 1)));
                why.setLength(0);
                sql.setLength(0);
            }
            why.append(line.substring(MARK.length()));
        }
        return steps;
    }

    private static String read(String file) {
        try (InputStream in = FixedSql.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("the file " + file + " is missing from the jar of Nemcon's adapters");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
