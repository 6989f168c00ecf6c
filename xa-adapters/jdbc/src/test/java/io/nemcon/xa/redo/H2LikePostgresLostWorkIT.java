package io.nemcon.xa.redo;

import org.junit.jupiter.api.Tag;

/** On H2 as it takes the ways of PostgreSQL, with names in lower case. */
@Tag("release")
class H2LikePostgresLostWorkIT extends H2LostWorkIT {

    @Override
    String url() {
        return super.url() + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE";
    }
}
