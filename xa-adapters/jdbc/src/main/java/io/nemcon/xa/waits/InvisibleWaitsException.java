package io.nemcon.xa.waits;

import java.sql.SQLException;

/** The query for lock waits runs, but the server would answer it with no rows even if there were waits. */
public final class InvisibleWaitsException extends SQLException {

    private static final long serialVersionUID = 1;

    private final String remedy;

    public InvisibleWaitsException(String cause, String remedy) {
        super(cause, "55000");
        this.remedy = remedy;
    }

    String remedy() {
        return remedy;
    }
}
