package io.nemcon.xa.innodb.undo.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A trigger of the application.
 *
 * @param timing BEFORE or AFTER
 * @param event INSERT, UPDATE or DELETE
 * @param code its body in lower case, without comments and string literals
 * @param uses the tables, views and routines of the database whose names occur in the code
 * @param withRoutines its code, followed by that of the routines which it calls, directly or through others
 */
public record AppTrigger(String name, String timing, String event, String code, Set<String> uses, String withRoutines) {

    /** Quoted names in the first group, which are kept, and then string literals and comments. */
    private static final Pattern NO_CODE =
            Pattern.compile("(?s)(`[^`]*`|\"[^\"]*\")|'(?:[^'\\\\]++|\\\\.)*+'|(?:--\\s|#)[^\\n]*|/\\*(?!m?!).*?\\*/");

    /** The beginning by which a trigger declares that it skips its work during an undo. */
    private static final Pattern SKIPS_UNDO = Pattern.compile(
            "\\s*(?:begin\\s+)?(?:declare\\s[^;]*;\\s*)*if\\s+@nemcon_undoing\\s+is\\s+null\\s+then\\b");

    /** Statements that may fail whatever they name, and routines or tables of other databases. */
    private static final Pattern MAY_FAIL =
            Pattern.compile("\\b(?:signal|call|update|delete|select)\\b|\\.\\s*[\\w$`]+\\s*\\(");

    private static final Pattern SESSION_VARIABLE = Pattern.compile("(?<![@\\w`])@(?!nemcon_)(?:[\\w$.]+|`[^`]+`)");

    public AppTrigger {
        uses = Set.copyOf(uses);
    }

    /**
     * @param objects the names of the database's tables, views and routines
     * @param routines the definitions of its routines, by name
     */
    public static AppTrigger of(
            String name,
            String timing,
            String event,
            String body,
            Collection<String> objects,
            Map<String, String> routines) {
        String code = codeOf(body);
        Set<String> uses = objects.stream().filter(one -> names(code, one)).collect(Collectors.toSet());
        return new AppTrigger(name, timing, event, code, uses, withRoutines(code, routines));
    }

    private static String codeOf(String body) {
        return NO_CODE.matcher(body.toLowerCase(Locale.ROOT))
                .replaceAll(found -> found.group(1) == null ? " " : Matcher.quoteReplacement(found.group(1)));
    }

    private static String withRoutines(String code, Map<String, String> routines) {
        List<String> reached = new ArrayList<>(List.of(code));
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < reached.size(); i++) {
            String caller = reached.get(i);
            routines.forEach((routine, definition) -> {
                if (names(caller, routine) && seen.add(routine)) {
                    reached.add(codeOf(definition));
                }
            });
        }
        return String.join(";\n", reached);
    }

    /** Returns the user variables that it names. The session that runs an undo may have none of them. */
    public Stream<String> sessionVariables() {
        return SESSION_VARIABLE.matcher(withRoutines).results().map(MatchResult::group);
    }

    private static boolean names(String code, String object) {
        String written = object.toLowerCase(Locale.ROOT).replace("`", "``");
        return code.contains(written)
                && Pattern.compile("(?<![\\w$])(?<!\\b(?:new|old)\\.`?)" + Pattern.quote(written) + "(?![\\w$])")
                        .matcher(code)
                        .find();
    }

    /**
     * Whether this trigger may make an undo fail. It can't if it skips its work then, or if it only sets columns of its
     * own row and appends to journals what does not come from the session. In doubt the answer is yes, which costs a rehearsal and refuses nothing.
     *
     * @param guarded all guarded tables
     */
    public boolean mayFailUndo(List<WatchedTable> guarded) {
        if (SKIPS_UNDO.matcher(code).lookingAt()) {
            return false;
        }
        return MAY_FAIL.matcher(code).find()
                || !uses.isEmpty() && sessionVariables().findAny().isPresent()
                || !uses.stream().allMatch(used -> guarded.stream()
                        .anyMatch(table -> table.name().equals(used) && isJournal(table)));
    }

    /** Whether the table has no triggers, and no key but one that the server numbers. */
    private static boolean isJournal(WatchedTable table) {
        return table.triggers().isEmpty()
                && table.keys().stream().allMatch(key -> key.parts().stream()
                        .anyMatch(part -> part.column().autoIncrement()));
    }
}
