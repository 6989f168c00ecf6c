package io.nemcon.node;

import org.slf4j.Logger;

/**
 * Logs terms, versions, sessions and pauses: they are of interest to the operator of a group, and not to an application.
 */
record RoutineLog(boolean embedded) {

    void log(Logger log, String format, Object... arguments) {
        if (embedded) {
            log.debug(format, arguments);
        } else {
            log.info(format, arguments);
        }
    }

    void warn(Logger log, String format, Object... arguments) {
        if (embedded) {
            log.debug(format, arguments);
        } else {
            log.warn(format, arguments);
        }
    }
}
