package io.nemcon.torture;

import io.nemcon.harness.database.DatabaseKind;

/** The databases to use; named as typed on the command line. */
enum Db {
    postgres(DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL),
    mixed(DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB),
    mariadb(DatabaseKind.MARIADB, DatabaseKind.MARIADB),
    mysql(DatabaseKind.MYSQL, DatabaseKind.MYSQL),
    postgres_mysql(DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL);

    private final DatabaseKind first;
    private final DatabaseKind second;

    Db(DatabaseKind first, DatabaseKind second) {
        this.first = first;
        this.second = second;
    }

    DatabaseKind first() {
        return first;
    }

    DatabaseKind second() {
        return second;
    }

    @Override
    public String toString() {
        return name().replace('_', '-');
    }
}
