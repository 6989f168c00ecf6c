package io.nemcon.xa.conformance;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.StandIn;
import java.sql.DriverManager;
import org.junit.jupiter.api.Nested;

/** Databases by their local transactions, by the part of the suite that they take part in. */
class LocalConformanceIT {

    @Nested
    class ByUrl extends DecisionConformance {
        ByUrl() {
            super(new H2InLocalMode());
        }
    }

    @Nested
    class PostgresByDataSource extends DecisionConformance {
        PostgresByDataSource() {
            super(new PostgresConformance() {
                @Override
                public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
                    return byDataSource(source, url);
                }

                @Override
                public Mode mode() {
                    return Mode.LOCAL;
                }

                @Override
                public String decisionText() {
                    return "COMMIT";
                }
            });
        }
    }

    @Nested
    class MariaDbByDataSource extends DecisionConformance {
        MariaDbByDataSource() {
            super(new MariaDbConformance() {
                @Override
                public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
                    return byDataSource(source, url);
                }

                @Override
                public Mode mode() {
                    return Mode.LOCAL;
                }

                @Override
                public String decisionText() {
                    return "COMMIT";
                }
            });
        }
    }

    @Nested
    class MySqlByUrl extends DecisionConformance {
        MySqlByUrl() {
            super(new MySqlConformance() {
                @Override
                public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
                    return super.connectTo(source, url).mode(Mode.LOCAL);
                }

                @Override
                public Mode mode() {
                    return Mode.LOCAL;
                }

                @Override
                public String decisionText() {
                    return "COMMIT";
                }

                @Override
                public boolean endsOwnLostSessions() {
                    return true;
                }

                @Override
                public boolean endsHolders() {
                    return false;
                }
            });
        }
    }

    private static NemconDataSourceBuilder byDataSource(NemconDataSourceBuilder source, String url) {
        return source.dataSource(StandIn.dataSource(() -> DriverManager.getConnection(url)));
    }
}
