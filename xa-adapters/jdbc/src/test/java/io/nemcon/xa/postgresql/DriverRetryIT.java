package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A deferred trigger fails with an error after which the driver silently repeats the command: see {@link DriverRetry}. */
class DriverRetryIT extends PostgresTest {

    enum CommitMode {
        TWO_PHASE,
        LAST_RESOURCE,
        UNDO,
        UNDO_AS_LAST_RESOURCE,
        LOCAL
    }

    @AfterEach
    void dropUndoLog() throws SQLException {
        TestPostgres.executeAsSuperuser(url, "drop schema if exists nemcon, nemcon_settled, nemcon_locked cascade");
    }

    @ParameterizedTest
    @EnumSource
    void errorThatDriverSilentlyRetriesStillRollsBackAllBranches(CommitMode commitMode, @TempDir Path folder)
            throws Exception {
        TestPostgres.execute(
                url,
                "create table item (id int primary key)",
                "create function fail() returns trigger language plpgsql as $$ begin raise sqlstate '26000'; end $$",
                "create constraint trigger fail after insert on item initially deferred for each row execute function fail()");
        url += "&options=-c%20client_min_messages=error"; // Not even a warning shows the second attempt.
        DecidedBy decidedBy =
                commitMode == CommitMode.TWO_PHASE || commitMode == CommitMode.UNDO ? DecidedBy.GROUP : DecidedBy.AUTO;
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(decidedBy));
                NemconDataSource items = configure(NemconDataSource.builder(nemcon, "items"), commitMode)
                        .build();
                NemconDataSource accounts =
                        NemconDataSource.builder(nemcon, "accounts").url(url).build()) {
            UserTransaction transaction = nemcon.userTransaction();

            transaction.begin();
            update(items, "insert into item values (1)");
            update(accounts, WITHDRAW_TEN);
            assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
            assertThat(balance(1)).isEqualTo("100");

            transaction.begin();
            update(items, "insert into item values (2)");
            assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
        }
    }

    private NemconDataSourceBuilder configure(NemconDataSourceBuilder builder, CommitMode commitMode)
            throws SQLException {
        PGSimpleDataSource plain = new PGSimpleDataSource();
        plain.setUrl(url);
        return switch (commitMode) {
            case TWO_PHASE, LAST_RESOURCE -> builder.url(url);
            case UNDO, UNDO_AS_LAST_RESOURCE -> {
                Undo.in(plain).install("item");
                yield builder.url(url).mode(Mode.UNDO);
            }
            case LOCAL -> builder.dataSource(plain).mode(Mode.LOCAL);
        };
    }
}
