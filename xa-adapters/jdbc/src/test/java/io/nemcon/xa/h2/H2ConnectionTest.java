package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.sql.SQLException;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class H2ConnectionTest {

    @Test
    void aConnectionThatIsKeptOpenIsNotLeftToTheGarbageCollector() throws SQLException {
        WeakReference<H2Connection> ordinary = closed(false);
        WeakReference<H2Connection> kept = closed(true);

        awaitCollection(ordinary);
        assertThat(kept.get()).isNotNull();

        kept.get().setHoldsPreparedBranch(false);
        kept.get().close();
        awaitCollection(kept);
    }

    private static WeakReference<H2Connection> closed(boolean holdsPreparedBranch) throws SQLException {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:");
        H2Connection connection = new H2Connection(database.getXAConnection());
        connection.setHoldsPreparedBranch(holdsPreparedBranch);
        connection.close();
        return new WeakReference<>(connection);
    }

    private static void awaitCollection(WeakReference<?> reference) {
        await().until(() -> {
            System.gc();
            return reference.refersTo(null);
        });
    }
}
