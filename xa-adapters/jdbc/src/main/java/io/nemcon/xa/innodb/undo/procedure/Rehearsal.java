package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.model.AppTrigger;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import java.util.List;

/**
 * SQL by which a branch tries its own undo before it votes, if that undo would fire a trigger of the application that
 * may fail: one that keeps a table append-only, for example. The attempt is rolled back to a savepoint. If it fails,
 * the branch votes no while its work can still be rolled back by the server. The user variables that such triggers name
 * are NULL meanwhile, as they are in the session of an agent.
 */
public final class Rehearsal {

    private Rehearsal() {}

    /**
     * Returns the statement by which a trigger asks for a rehearsal, or nothing if none is needed.
     *
     * @param undoneBy the event that undoes the trigger's own: INSERT, UPDATE or DELETE
     */
    public static String request(WatchedTable table, String undoneBy, List<WatchedTable> all) {
        return table.triggersOn(undoneBy).stream().anyMatch(trigger -> trigger.mayFailUndo(all))
                ? "  IF @nemcon_capture = 1 THEN SET @nemcon_rehearse = 1; END IF;\n"
                : "";
    }

    /** Returns the part of the vote. A branch that commits in one phase is never undone, and needs no rehearsal. */
    static String inVote(List<WatchedTable> all) {
        List<AppTrigger> mayFail = all.stream()
                .flatMap(table -> table.triggers().stream())
                .filter(trigger -> trigger.mayFailUndo(all))
                .toList();
        if (mayFail.isEmpty()) {
            return "";
        }
        StringBuilder hide = new StringBuilder();
        StringBuilder restore = new StringBuilder();
        List<String> variables = mayFail.stream()
                .flatMap(trigger -> trigger.sessionVariables().stream())
                .distinct()
                .sorted()
                .toList();
        for (int i = 0; i < variables.size(); i++) {
            hide.append("SET @nemcon_saved_%s = %2$s; SET %2$s = NULL; ".formatted(i, variables.get(i)));
            restore.append(" SET %2$s = @nemcon_saved_%1$s;".formatted(i, variables.get(i)));
        }
        return ("\n"
                        + SqlTemplate.of("branches.sql", "rehearsal")
                                .with("hideVariables", hide)
                                .with("restoreVariables", restore)
                                .text())
                .replace("\n", "\n  ");
    }
}
