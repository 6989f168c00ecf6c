package io.nemcon.xa.mariadb;

import io.nemcon.xa.handle.SqlText;
import io.nemcon.xa.handle.TextCache;
import io.nemcon.xa.mariadb.undo.WriteTargets.Target;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One thing that SQL text does to a table, a view or a routine. */
record Write(Event event, Target target) {

    /** The events of triggers, and the calls of a procedure and of a function. */
    enum Event {
        INSERT,
        UPDATE,
        DELETE,
        CALL,
        FUNCTION;

        boolean isOfRoutine() {
            return this == CALL || this == FUNCTION;
        }
    }

    private static final Pattern LITERAL_OR_COMMENT = Pattern.compile(
            "(?s)(`[^`]*+`|\"[^\"]*+\")|" + "'(?:[^'\\\\]++|\\\\.)*+'|(?:--\\s|#)[^\\n]*+|/\\*(?!M?!).*?\\*/");

    /** A match without the group is a quoted name or a lock, and is skipped. */
    private static final Pattern VERB = Pattern.compile(
            "`[^`]*+`|\"[^\"]*+\"|\\bfor\\s++update\\b"
                    + "|(?<![\\w$.])((?:insert|replace)(?!\\s*+\\()|update|delete|call|load(?=\\s++(?:data|xml)))\\b",
            Pattern.CASE_INSENSITIVE);

    private static final TextCache<List<Write>> WRITES = new TextCache<>(Write::find);

    /** Returns the writes and the calls of procedures in a statement, or in the body of a trigger or routine. */
    static List<Write> allIn(String sql) {
        return WRITES.get(sql);
    }

    /** Returns the text without its string literals and comments. */
    static String codeOf(String sql) {
        return LITERAL_OR_COMMENT.matcher(sql).replaceAll(found -> found.group(1) == null ? " " : "$1");
    }

    private static List<Write> find(String sql) {
        String code = codeOf(sql);
        List<Write> writes = new ArrayList<>();
        for (String statement : SqlText.hasSeveral(code) ? code.split(";", -1) : new String[] {code}) {
            Set<Event> events = eventsOf(statement);
            for (Target target : WrittenTables.of(statement)) {
                events.forEach(event -> writes.add(new Write(event, target)));
            }
        }
        return List.copyOf(writes);
    }

    private static Set<Event> eventsOf(String statement) {
        Set<Event> events = EnumSet.noneOf(Event.class);
        Matcher verb = VERB.matcher(statement);
        while (verb.find()) {
            if (verb.group(1) != null) {
                switch (verb.group(1).toLowerCase(Locale.ROOT)) {
                    case "update" -> events.add(Event.UPDATE);
                    case "delete" -> events.add(Event.DELETE);
                    case "call" -> events.add(Event.CALL);
                    case "replace" -> events.addAll(List.of(Event.INSERT, Event.DELETE));
                    default -> events.add(Event.INSERT);
                }
            }
        }
        return events;
    }
}
