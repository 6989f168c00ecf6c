package io.nemcon.xa.conformance;

import io.nemcon.xa.spi.Mode;
import java.util.function.Supplier;

/** A kind of database in one mode. Every {@link Promise} is tested for each of them. */
enum Combination {
    POSTGRES_TWO_PHASE("PostgreSQL", Mode.TWO_PHASE, PostgresConformance::new),
    POSTGRES_LOCAL("PostgreSQL", Mode.LOCAL, PostgresConformance::new),
    POSTGRES_UNDO("PostgreSQL", Mode.UNDO, PostgresUndoConformance::new),
    MYSQL_TWO_PHASE("MySQL", Mode.TWO_PHASE, MySqlConformance::new),
    MYSQL_LOCAL("MySQL", Mode.LOCAL, MySqlConformance::new),
    MYSQL_UNDO("MySQL", Mode.UNDO, () -> new InUndoMode(new MySqlConformance())),
    MARIADB_TWO_PHASE("MariaDB", Mode.TWO_PHASE, MariaDbConformance::new),
    MARIADB_LOCAL("MariaDB", Mode.LOCAL, MariaDbConformance::new),
    MARIADB_UNDO("MariaDB", Mode.UNDO, () -> new InUndoMode(new MariaDbConformance())),
    H2_TWO_PHASE("H2", Mode.TWO_PHASE, H2Conformance::new),
    H2_LOCAL("H2", Mode.LOCAL, H2Conformance::new),
    H2_UNDO("H2", Mode.UNDO, H2InUndoMode::new),
    DERBY_TWO_PHASE("Derby", Mode.TWO_PHASE, () -> new DerbyConformance("memory:contract")),
    DERBY_LOCAL("Derby", Mode.LOCAL, () -> new DerbyConformance("memory:contract"));

    private final String product;
    private final Mode mode;
    private final Supplier<ConformanceDatabase> database;

    Combination(String product, Mode mode, Supplier<ConformanceDatabase> database) {
        this.product = product;
        this.mode = mode;
        this.database = database;
    }

    String product() {
        return product;
    }

    Mode mode() {
        return mode;
    }

    ConformanceDatabase newDatabase() {
        return database.get();
    }
}
