package io.nemcon.xa.spi;

import io.nemcon.core.id.BranchId;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logger of one branch. Branches of an examination log at level DEBUG: it breaks connections on purpose, and reports
 * the result in its findings. Thread-safe.
 */
public final class BranchLog {

    private final Logger log;
    private final boolean trial;

    public BranchLog(Logger log, BranchId branch) {
        this.log = log;
        this.trial = Trials.isTrial(branch);
    }

    public void warn(String format, Object... arguments) {
        log.atLevel(trial ? Level.DEBUG : Level.WARN).log(format, arguments);
    }

    public void info(String format, Object... arguments) {
        log.atLevel(trial ? Level.DEBUG : Level.INFO).log(format, arguments);
    }
}
