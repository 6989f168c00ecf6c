package io.nemcon.xa.sql;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads resource files with SQL. Lines that begin with three hyphens are the title of the section that follows. */
public final class SqlFiles {
    private static final String MARK = "---";

    /** A part of a file. Its title is empty if it comes before the first one. */
    public record Section(String title, String sql) {}

    private SqlFiles() {}

    /** @param owner a class of the package that has the file */
    public static List<Section> sections(Class<?> owner, String file) {
        List<Section> sections = new ArrayList<>();
        StringBuilder title = new StringBuilder();
        StringBuilder sql = new StringBuilder();
        for (String line : (read(owner, file) + "\n" + MARK).lines().toList()) {
            if (!line.startsWith(MARK)) {
                sql.append(line).append('\n');
                continue;
            }
            if (!sql.toString().isBlank()) {
                sections.add(
                        new Section(title.toString().strip(), sql.toString().strip()));
                title.setLength(0);
                sql.setLength(0);
            }
            title.append(line.substring(MARK.length()));
        }
        return sections;
    }

    private static String read(Class<?> owner, String file) {
        try (InputStream in = owner.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("the file " + file + " is missing from the jar of Nemcon's adapters");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
