package io.nemcon.xa.innodb.undo.model;

import io.nemcon.xa.innodb.risk.WriteTargets;
import io.nemcon.xa.text.Tokens;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A trigger of the application.
 *
 * @param timing BEFORE or AFTER
 * @param event INSERT, UPDATE or DELETE
 * @param skipsUndo whether it begins by declaring that it skips its work during an undo
 * @param mayFail whether it has a statement that may fail whatever it names, or uses a routine of another database
 * @param uses the tables, views and routines of the database whose names occur in its body
 * @param sessionVariables the user variables that it or its routines name. The session of an undo may have none of them
 * @param otherDatabase a database other than its own to which it or its routines write; empty if there is none
 */
public record AppTrigger(
        String name,
        String timing,
        String event,
        boolean skipsUndo,
        boolean mayFail,
        Set<String> uses,
        List<String> sessionVariables,
        String otherDatabase) {

    /**
     * The database of a trigger.
     *
     * @param objects the names of its tables, views and routines
     * @param routines the bodies of its routines by name, which a procedure and a function may share
     */
    public record Database(String name, Collection<String> objects, Map<String, List<Tokens>> routines) {}

    public AppTrigger {
        uses = Set.copyOf(uses);
        sessionVariables = List.copyOf(sessionVariables);
    }

    public static AppTrigger of(String name, String timing, String event, Tokens body, Database database) {
        List<Tokens> withRoutines = withRoutines(body, database.routines());
        return new AppTrigger(
                name,
                timing,
                event,
                skipsUndo(body),
                mayFail(body),
                named(database.objects(), body),
                withRoutines.stream()
                        .flatMap(code -> variablesIn(code).stream())
                        .toList(),
                WriteTargets.otherThan(database.name(), withRoutines).orElse(""));
    }

    /** Returns the body, followed by those of the routines which it calls, directly or through others. */
    private static List<Tokens> withRoutines(Tokens body, Map<String, List<Tokens>> routines) {
        List<Tokens> reached = new ArrayList<>(List.of(body));
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < reached.size(); i++) {
            for (String routine : named(routines.keySet(), reached.get(i))) {
                if (seen.add(routine)) {
                    reached.addAll(routines.getOrDefault(routine, List.of()));
                }
            }
        }
        return reached;
    }

    /** Returns those of the objects whose names occur in the code, other than as a column of the trigger's row. */
    private static Set<String> named(Collection<String> objects, Tokens code) {
        Set<String> names = new HashSet<>();
        for (int at = 0; at < code.size(); at++) {
            if (!code.is(at - 1, ".") || !code.isAny(at - 2, "new", "old")) {
                names.add(code.lowerCaseName(at));
            }
        }
        return objects.stream()
                .filter(object -> names.contains(object.toLowerCase(Locale.ROOT)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> variablesIn(Tokens code) {
        List<String> variables = new ArrayList<>();
        for (int at = 0; at < code.size(); at++) {
            String word = code.word(at);
            if (word.equals("@")) {
                variables.add(word + code.text(at + 1).toLowerCase(Locale.ROOT));
            } else if (word.startsWith("@") && !word.startsWith("@@") && !word.startsWith("@nemcon_")) {
                variables.add(word);
            }
        }
        return variables;
    }

    private static boolean skipsUndo(Tokens body) {
        int at = body.skip(0, "begin");
        while (body.is(at, "declare")) {
            at = body.find(at, ";") + 1;
        }
        return body.are(at, "if", "@nemcon_undoing", "is", "null", "then");
    }

    private static boolean mayFail(Tokens body) {
        for (int dot = body.find(0, "."); dot < body.size(); dot = body.find(dot + 1, ".")) {
            if (body.is(dot + 2, "(")) {
                return true;
            }
        }
        return body.hasAny("signal", "call", "update", "delete", "select");
    }

    /**
     * Whether this trigger may make an undo fail. It can't if it skips its work then, or if it only sets columns of its
     * own row and appends to journals what does not come from the session. In doubt the answer is yes, which costs a rehearsal and refuses nothing.
     *
     * @param guarded all guarded tables
     */
    public boolean mayFailUndo(List<WatchedTable> guarded) {
        if (skipsUndo) {
            return false;
        }
        return mayFail
                || !uses.isEmpty() && !sessionVariables.isEmpty()
                || !uses.stream()
                        .allMatch(used ->
                                guarded.stream().anyMatch(table -> table.name().equals(used) && isJournal(table)));
    }

    /** Whether the table has no triggers, and no key but one that the server numbers. */
    private static boolean isJournal(WatchedTable table) {
        return table.triggers().isEmpty()
                && table.keys().stream()
                        .allMatch(key -> key.parts().stream()
                                .anyMatch(part -> part.column().autoIncrement()));
    }
}
