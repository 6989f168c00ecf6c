package io.nemcon.xa.conformance;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.DriverProxies;
import java.sql.DriverManager;
import org.junit.jupiter.api.Nested;

/** Runs the last resource tests of the conformance suite on databases in local mode. */
class LocalConformanceIT {

    @Nested
    class ByUrl extends LastResourceConformance {
        ByUrl() {
            super(new H2InLocalMode());
        }
    }

    @Nested
    class PostgresByDataSource extends LastResourceConformance {
        PostgresByDataSource() {
            super(new PostgresTestDatabase() {
                @Override
                public NemconDataSourceBuilder configureConnection(NemconDataSourceBuilder source, String url) {
                    return withPlainDataSource(source, url);
                }

                @Override
                public Mode mode() {
                    return Mode.LOCAL;
                }

                @Override
                public String lastResourceCommitText() {
                    return "COMMIT";
                }
            });
        }
    }

    @Nested
    class MariaDbByDataSource extends LastResourceConformance {
        MariaDbByDataSource() {
            super(new MariaDbTestDatabase() {
                @Override
                public NemconDataSourceBuilder configureConnection(NemconDataSourceBuilder source, String url) {
                    return withPlainDataSource(source, url);
                }

                @Override
                public Mode mode() {
                    return Mode.LOCAL;
                }

                @Override
                public String lastResourceCommitText() {
                    return "COMMIT";
                }
            });
        }
    }

    @Nested
    class MySqlByUrl extends LastResourceConformance {
        MySqlByUrl() {
            super(new MySqlTestDatabase() {
                @Override
                public NemconDataSourceBuilder configureConnection(NemconDataSourceBuilder source, String url) {
                    return super.configureConnection(source, url).mode(Mode.LOCAL);
                }

                @Override
                public Mode mode() {
                    return Mode.LOCAL;
                }

                @Override
                public String lastResourceCommitText() {
                    // Connector/J 8.0 sends the command in lower case.
                    String driver = com.mysql.cj.jdbc.Driver.class.getPackage().getImplementationVersion();
                    return driver.startsWith("8.0.") ? "commit" : "COMMIT";
                }

                @Override
                public boolean canKillOwnLostSession() {
                    return true;
                }

                @Override
                public boolean canKillDecisionRowHolder() {
                    return false;
                }
            });
        }
    }

    private static NemconDataSourceBuilder withPlainDataSource(NemconDataSourceBuilder source, String url) {
        return source.dataSource(DriverProxies.dataSource(() -> DriverManager.getConnection(url)));
    }
}
