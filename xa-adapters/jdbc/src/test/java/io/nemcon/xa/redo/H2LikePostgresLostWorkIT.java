package io.nemcon.xa.redo;

/** On H2 as it takes the ways of PostgreSQL, with names in lower case. */
class H2LikePostgresLostWorkIT extends H2LostWorkIT {

    @Override
    String url() {
        return super.url() + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE";
    }
}
