package io.nemcon.xa.engine;

import io.nemcon.core.protocol.Witness;
import java.sql.SQLException;

/** Opens other connections than a branch's own, to ask about that branch. */
public interface Inspector {

    /** Lets go of what the branch's own connection holds. Called once for each doubt, before the first inspection. */
    default void begin(Doubt doubt) {}

    /**
     * Connects. Another inspection follows if this one fails.
     *
     * @param witness from the branch's vote; NONE if there was none
     */
    Inspection open(Doubt doubt, Witness witness, long timeoutMs) throws SQLException;

    /** Returns text to append if the doubt is not resolved in time. */
    default String hint() {
        return "";
    }
}
