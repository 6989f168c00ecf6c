/** Data sources whose connections take part in transactions. */
module io.nemcon.xa {
    requires static org.jspecify;
    requires transitive io.nemcon.agent;
    requires transitive com.zaxxer.hikari;
    requires io.nemcon.node;
    requires io.nemcon.wire;
    requires java.logging;
    requires org.slf4j;

    // The application brings the drivers that it uses, and Hibernate.
    requires static com.h2database;
    requires static java.naming;
    requires static mysql.connector.j;
    requires static org.hibernate.orm.core;
    requires static org.mariadb.jdbc;
    requires static org.postgresql.jdbc;

    exports io.nemcon.xa;
    exports io.nemcon.xa.hibernate;
    exports io.nemcon.xa.setup;
    exports io.nemcon.xa.spi;
    exports io.nemcon.xa.undo;
    exports io.nemcon.xa.undo.install;

    // The starter watches the connections of data sources that are not enlisted.
    exports io.nemcon.xa.handle to
            io.nemcon.spring.boot;

    // The modules for Spring read the statements of persistence units.
    exports io.nemcon.xa.text to
            io.nemcon.spring, io.nemcon.spring.boot;

    // Drivers make their sockets by the factory's name.
    exports io.nemcon.xa.socket to
            mysql.connector.j,
            org.mariadb.jdbc,
            org.postgresql.jdbc;

    // H2 calls triggers and functions by their names.
    exports io.nemcon.xa.h2.undo to
            com.h2database;

    uses java.sql.Driver;
    uses io.nemcon.xa.inventory.InventoryDialect;
    uses io.nemcon.xa.recovery.RecoveryDialect;
    uses io.nemcon.xa.spi.DatabaseAdapter;
    uses io.nemcon.xa.undo.install.internal.ScriptFormat;

    provides io.nemcon.agent.ResourceAdapter with
            io.nemcon.xa.DatabaseResourceAdapter;
    provides io.nemcon.xa.inventory.InventoryDialect with
            io.nemcon.xa.postgresql.PostgresInventory,
            io.nemcon.xa.h2.H2Inventory,
            io.nemcon.xa.innodb.InnoDbInventory;
    provides io.nemcon.xa.recovery.RecoveryDialect with
            io.nemcon.xa.postgresql.PostgresRecoveryDialect,
            io.nemcon.xa.h2.H2RecoveryDialect,
            io.nemcon.xa.innodb.InnoDbRecoveryDialect;
    provides io.nemcon.xa.spi.DatabaseAdapter with
            io.nemcon.xa.postgresql.PostgresAdapter,
            io.nemcon.xa.h2.H2Adapter,
            io.nemcon.xa.innodb.MariaDbAdapter,
            io.nemcon.xa.innodb.MySqlAdapter;
    provides io.nemcon.xa.undo.install.internal.ScriptFormat with
            io.nemcon.xa.postgresql.PostgresAdapter,
            io.nemcon.xa.innodb.MariaDbAdapter,
            io.nemcon.xa.innodb.MySqlAdapter;
}
