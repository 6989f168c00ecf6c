package io.nemcon.xa.innodb.connection;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.xa.failover.PrimaryDataSource;
import io.nemcon.xa.socket.OverlappingSockets;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.twophase.KeepOnUnsupported;

/** Sets up a pool of plain connections to the primary, in auto-commit mode. */
public final class InnoDbPool {

    private InnoDbPool() {}

    public static void configure(HikariConfig pool, AdapterSettings settings) {
        PrimaryDataSource.configure(pool, settings);
        pool.setAutoCommit(true);
        if (Drivers.isMariaDb(settings.url())) {
            OverlappingSockets.useIn(pool, org.mariadb.jdbc.Driver.class);
        }
        KeepOnUnsupported.applyTo(pool);
    }
}
