package io.nemcon.xa.generated;

/** A database product. */
enum Product {
    POSTGRESQL("org.postgresql.ds.PGSimpleDataSource"),
    MYSQL("com.mysql.cj.jdbc.MysqlDataSource"),
    MARIADB("org.mariadb.jdbc.MariaDbDataSource"),
    H2("org.h2.jdbcx.JdbcDataSource"),
    DERBY(""),
    FIREBIRD(""),
    /** H2 behind {@link UnknownDriver}. */
    UNKNOWN("");

    /** Empty if the driver has no data source that takes a URL. */
    final String dataSourceClass;

    Product(String dataSourceClass) {
        this.dataSourceClass = dataSourceClass;
    }

    boolean isPostgres() {
        return this == POSTGRESQL;
    }

    boolean isInnoDb() {
        return this == MYSQL || this == MARIADB;
    }

    boolean isPostgresOrInnoDb() {
        return isPostgres() || isInnoDb();
    }

    boolean hasServer() {
        return this != DERBY;
    }
}
