package io.nemcon.xa.conformance;

import io.nemcon.fixtures.database.PgBouncer.PoolMode;

/** PostgreSQL behind PgBouncer in session mode, by the suite. */
class PgBouncerSessionModeIT extends PgBouncerConformance {

    PgBouncerSessionModeIT() {
        super(PoolMode.SESSION);
    }
}
