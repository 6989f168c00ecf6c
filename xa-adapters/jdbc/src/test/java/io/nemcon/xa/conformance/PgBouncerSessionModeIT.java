package io.nemcon.xa.conformance;

import io.nemcon.fixtures.database.PgBouncer.PoolMode;
import org.junit.jupiter.api.Tag;

/** PostgreSQL behind PgBouncer in session mode, by the suite. */
@Tag("release")
class PgBouncerSessionModeIT extends PgBouncerConformance {

    PgBouncerSessionModeIT() {
        super(PoolMode.SESSION);
    }
}
