package io.nemcon.simulation.database;

import java.sql.SQLException;

/** A failed statement, as the application sees it. */
public final class TroubleException extends SQLException {

    private static final long serialVersionUID = 1L;

    TroubleException(String message) {
        super(message);
    }
}
