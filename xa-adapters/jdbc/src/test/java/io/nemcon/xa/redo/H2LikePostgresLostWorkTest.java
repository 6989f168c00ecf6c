package io.nemcon.xa.redo;

import org.junit.jupiter.api.Tag;

/** On H2 as it takes the ways of PostgreSQL, with names in lower case. */
@Tag("long")
class H2LikePostgresLostWorkTest extends H2LostWorkTest {

    @Override
    String url() {
        return super.url() + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE";
    }
}
