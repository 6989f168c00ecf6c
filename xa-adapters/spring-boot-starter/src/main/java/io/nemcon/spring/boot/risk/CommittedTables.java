package io.nemcon.spring.boot.risk;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tables to which a piece of {@link Work} has committed, and which it has not written again while it handled a
 * failure. If none is left, the application has undone its first part, or has marked it as failed. Used by one thread.
 */
final class CommittedTables {
    /** Limit of the statements of one transaction, and of the tables, that are told apart. */
    static final int ENTRIES_MAX = 20;

    /** Stands for tables that are not known, and that therefore never count as written again. */
    static final Statement UNKNOWN = new Statement("", "");

    private static final Commit BEYOND_THE_LIMIT = new Commit(List.of(UNKNOWN), false);

    private static final Pattern TARGET = Pattern.compile(
            "\\s*+(?:/\\*.*?\\*/\\s*+)?(?:insert\\s++into\\s++(N)|delete\\s++from\\s++(N)|update\\s++(N)(?:\\s++\\w++)??\\s++set\\b)[^;]*+;?\\s*+"
                    .replace("N", "[^\\s(,;]++"),
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** A statement that has changed rows. */
    record Statement(String resource, String sql) {
        /** Empty unless it is a plain statement for one table. */
        private String table() {
            Matcher target = TARGET.matcher(sql);
            if (!target.matches()) {
                return "";
            }
            String name = target.group(target.start(1) >= 0 ? 1 : target.start(2) >= 0 ? 2 : 3);
            return resource + ":" + name.replaceAll("[\"`]", "").toLowerCase(Locale.ROOT);
        }
    }

    private record Commit(List<Statement> statements, boolean inCatchBlock) {}

    private final List<Commit> commits = new ArrayList<>(1);

    /** @param inCatchBlock whether the application has made this commit in a catch or finally block */
    void add(List<Statement> statements, boolean inCatchBlock) {
        if (!statements.isEmpty() && !isFull()) {
            commits.add(commits.size() < ENTRIES_MAX ? new Commit(statements, inCatchBlock) : BEYOND_THE_LIMIT);
        }
    }

    boolean isFull() {
        return commits.size() > ENTRIES_MAX;
    }

    /** Parses the statements only now, because most work never fails. */
    boolean wereAllWrittenAgain() {
        Set<String> standing = new HashSet<>();
        for (Commit commit : commits) {
            for (Statement statement : commit.statements()) {
                String table = statement.table();
                if (!commit.inCatchBlock()) {
                    standing.add(table);
                } else if (!table.isEmpty()) {
                    standing.remove(table);
                }
            }
        }
        return standing.isEmpty();
    }
}
