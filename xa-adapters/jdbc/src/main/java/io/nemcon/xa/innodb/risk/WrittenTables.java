package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.handle.SqlText;
import io.nemcon.xa.handle.TextCache;
import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Narrows the {@link WriteTargets} of a statement to those that it certainly writes to: a joined table may be read. */
final class WrittenTables {

    /** An INSERT names its table within so many characters, and its values may be long. */
    private static final int INSERT_HEAD_MAX = 8_000;

    private static final TextCache<List<Target>> TARGETS = new TextCache<>(WrittenTables::find);

    private WrittenTables() {}

    /** The database of a target is empty if the statement names none. */
    static List<Target> of(String sql) {
        boolean longInsert = sql.length() > INSERT_HEAD_MAX
                && SqlText.firstWord(sql, 0).equals("insert")
                && !SqlText.hasSeveral(sql);
        return TARGETS.get(longInsert ? sql.substring(0, INSERT_HEAD_MAX) : sql);
    }

    private static List<Target> find(String sql) {
        Set<Target> targets = WriteTargets.of(sql, "");
        return targets.stream()
                .filter(target -> targets.size() == 1 || isWritten(target.name(), sql))
                .toList();
    }

    private static boolean isWritten(String table, String sql) {
        String name = Pattern.quote(table);
        Matcher alias = caseless("\\b" + name + "`?\\s+(?:as\\s+)?`?(\\w+)").matcher(sql);
        StringBuilder names = new StringBuilder(name);
        while (alias.find()) {
            names.append('|').append(alias.group(1));
        }
        String database = "(?:`?\\w+`?\\.)?";
        String own = database + "`?" + name + "(?![\\w$])`?";
        String any = database + "`?(?:" + names + ")(?![\\w$])`?";
        String others = "(?:[\\w$`.*]+\\s*,\\s*){0,60}";
        return caseless("\\b(?:into|call)\\s+" + own
                        + "|\\bupdate\\s+" + own + "\\s+set\\b"
                        + "|\\bdelete\\s+(?:from\\s+)?" + others + any
                        + "|(?:\\bset\\s|,)\\s*" + any + "\\.[\\w$`]+\\s*=")
                .matcher(sql)
                .find();
    }

    private static Pattern caseless(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }
}
