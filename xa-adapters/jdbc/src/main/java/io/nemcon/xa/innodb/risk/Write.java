package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import java.util.Set;

/**
 * One thing that SQL text does to a table, a view or a routine.
 *
 * @param columns those that the statement assigns by name, in lower case
 */
record Write(Event event, Target target, Set<String> columns) {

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

    static String describePossibleUpdate(String table) {
        return "an UPDATE joins " + table + " and assigns a column without naming its table. Put the table's name or"
                + " alias before each column that it sets";
    }
}
