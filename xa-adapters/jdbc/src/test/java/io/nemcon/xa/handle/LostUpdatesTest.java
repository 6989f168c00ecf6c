package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.risk.Risk;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of two overlapping transactions' statements are a lost update, and which only resemble one. */
class LostUpdatesTest {

    private static final String READ = "select * from item";
    private static final String WRITE = "update item set stock = 1 where id = 1";
    private static final String RISK = "lost-update:shop:item";

    private interface Work {
        void run() throws Exception;
    }

    private Nemcon nemcon;
    private TransactionManager transactions;
    private NemconDataSource shop;

    @BeforeEach
    void start() throws SQLException {
        nemcon = Nemcon.open(NemconConfig.inMemory());
        transactions = nemcon.transactionManager();
        shop = NemconDataSource.builder(nemcon, "shop")
                .url("jdbc:h2:mem:" + UUID.randomUUID())
                .build();
        run("create schema other");
        for (String table : List.of("item", "other.item")) {
            run("create table " + table + " (id int primary key, stock int, name varchar(9), writer varchar(9),"
                    + " version int default 0, changed timestamp)");
            run("insert into " + table + " (id, stock) values (1, 0), (2, 0)");
        }
    }

    @AfterEach
    void stop() {
        shop.close();
        nemcon.close();
    }

    private void run(String statements) throws SQLException {
        for (String sql : statements.split(";", -1)) {
            PlainSql.execute(shop, sql);
        }
    }

    private void update(String how, String sql, Object... parameters) throws SQLException {
        try (Connection connection = shop.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int at = 0; at < parameters.length; at++) {
                statement.setObject(at + 1, parameters[at]);
            }
            if (how.equals("batch")) {
                statement.addBatch();
                statement.executeBatch();
            } else if (how.equals("execute")) {
                statement.execute();
                statement.getUpdateCount();
            } else {
                statement.executeUpdate();
            }
        }
    }

    /** Runs a whole transaction between the read and the write of another one, and returns the risks. */
    private List<String> overlap(Work read, Work between, Work write) throws Exception {
        transactions.begin();
        read.run();
        FutureTask<Void> other = new FutureTask<>(() -> {
            transactions.begin();
            between.run();
            if (transactions.getTransaction() != null) {
                transactions.commit();
            }
            return null;
        });
        new Thread(other).start();
        other.get();
        write.run();
        transactions.commit();
        return nemcon.risks().needingAttention().stream().map(Risk::key).toList();
    }

    private List<String> overlap(String read, String between, String write) throws Exception {
        return overlap(() -> run(read), () -> run(between), () -> run(write));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            select stock from item where id = 1 | update item set stock = 1 where id = 1 | update item set stock = 1 where id = 1
            select i.* from item i | update item set stock = stock + 1 where id = 1 | UPDATE "ITEM" SET "STOCK" = 1 WHERE (ID = 1)
            select i1_0.name, i1_0.stock from item i1_0 | update item set stock = 1 where id = 1 | /* save */ update item as i set i.stock = 0, name = 'it''s' where i.id = 1
            """)
    void anOverwrittenChangeIsReported(String read, String between, String write) throws Exception {
        assertThat(overlap(read, between, write)).containsExactly(RISK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"executeUpdate", "execute", "batch"})
    void aPreparedUpdateIsReportedHoweverItRuns(String how) throws Exception {
        Work write = () -> update(how, "update item set stock = ? where id = ? and version = ?", 1, 1L, 0);

        assertThat(overlap(() -> run(READ), write, write)).containsExactly(RISK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            another row           | select * from item | update item set stock = 1 where id = 2 | update item set stock = 1 where id = 1
            another schema        | select * from item | update other.item set stock = 1 where id = 1 | update item set stock = 1 where id = 1
            other columns         | select * from item | update item set name = 'a', writer = 'a' where id = 1 | update item set stock = 1, writer = 'b' where id = 1
            computed in SQL       | select * from item | update item set stock = stock - 1, writer = 'a' where id = 1 | update item set stock = stock - 1, writer = 'b' where id = 1
            a version column      | select * from item | update item set stock = 1, version = 1 where id = 1 and version = 0 | update item set stock = 1, version = 1 where id = 1 and version = 0
            a column not read     | select name from item | update item set stock = 1 where id = 1 | update item set stock = 1 where id = 1
            only rows counted     | select count(*) from item | update item set stock = 1 where id = 1 | update item set stock = 1 where id = 1
            read again            | select * from item | update item set stock = 1 where id = 1 | select stock from item for update; update item set stock = 2 where id = 1
            the database's clock  | select * from item | update item set changed = now() where id = 1 | update item set changed = now() where id = 1
            """)
    void aCorrectPatternIsNoRisk(String pattern, String read, String between, String write) throws Exception {
        assertThat(overlap(read, between, write)).as(pattern).isEmpty();
    }

    @Test
    void theTimeOfTheLastAccessMayBeOverwritten() throws Exception {
        Work write = () -> update(
                "executeUpdate", "update item set changed = ? where id = ?", LocalDateTime.of(2020, 1, 1, 0, 0), 1);

        assertThat(overlap(() -> run(READ), write, write)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"executeUpdate", "execute", "batch"})
    void anUpdateThatMatchesNoRowOverwritesNothing(String how) throws Exception {
        Work write = () -> update(how, "update item set stock = ? where id = ? and version = ?", 1, 1, 0);
        Work between = () -> {
            write.run();
            run("update item set version = 1");
        };

        assertThat(overlap(() -> run(READ), between, write)).isEmpty();
    }

    @Test
    void aStatusThatTheSameThreadHasCommittedInBetweenMayBeOverwritten() throws Exception {
        transactions.begin();
        run(READ);
        Transaction outer = transactions.suspend();
        transactions.begin();
        run("update item set name = 'running' where id = 1");
        transactions.commit();
        transactions.resume(outer);
        run("update item set name = 'done' where id = 1");
        transactions.commit();

        assertThat(nemcon.risks().needingAttention()).isEmpty();
    }

    @Test
    void aConflictInATransactionWithAnUnrelatedLockIsReportedAfterItsCommit() throws Exception {
        DistributedLock unrelated = nemcon.locks().lock("unrelated");
        unrelated.lock();
        try {
            assertThat(overlap(READ, WRITE, WRITE)).containsExactly(RISK);
        } finally {
            unrelated.unlock();
        }
    }

    @Test
    void updatesBeyondTheLimitAreListedAsNotChecked() throws Exception {
        run("insert into item (id) select x from system_range(3, " + (LostUpdates.UPDATES_MAX + 1) + ")");
        transactions.begin();
        for (int id = 1; id <= LostUpdates.UPDATES_MAX + 1; id++) {
            update("executeUpdate", "update item set stock = 1 where id = ?", id);
        }
        transactions.commit();

        assertThat(nemcon.risks().list())
                .extracting(Risk::key, Risk::status)
                .containsExactly(tuple("lost-update:shop", Risk.Status.NOT_CHECKED));
    }

    @Test
    void tenantsWithTheirOwnSchemasDoNotConflict() throws Exception {
        Work ofOtherTenant = () -> {
            try (Connection connection = shop.getConnection()) {
                connection.setSchema("OTHER");
                run(WRITE);
            }
        };

        assertThat(overlap(() -> run(READ), ofOtherTenant, () -> run(WRITE))).isEmpty();
    }

    @Test
    void anUpdateThatASavepointHasUndoneIsNotLost() throws Exception {
        Work undone = () -> {
            try (Connection connection = shop.getConnection()) {
                Savepoint before = connection.setSavepoint();
                run(WRITE);
                connection.rollback(before);
            }
        };

        assertThat(overlap(() -> run(READ), undone, () -> run(WRITE))).isEmpty();
    }

    @Test
    void anUpdateThatWasRolledBackAfterItsPrepareIsNotLost() throws Exception {
        try (NemconDataSource failing = NemconDataSource.builder(nemcon, "stock")
                .url("jdbc:h2:mem:" + UUID.randomUUID())
                .build()) {
            PlainSql.execute(failing, "create table part (id int)");
            Work refused = () -> {
                run(WRITE);
                try (Connection connection = failing.getConnection()) {
                    PlainSql.execute(failing, "insert into part values (1)");
                    connection.unwrap(org.h2.jdbc.JdbcConnection.class).close();
                }
                assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
            };

            assertThat(overlap(() -> run(READ), refused, () -> run(WRITE))).isEmpty();
        }
    }

    @Test
    void noTextMakesTheAnalysisFail() {
        List<String> parts = List.of(
                "update ", "select ", " set ", " where ", " and ", " as ", " from ", "t", "1", "?", "=", ".", ",", "(",
                ")", "'", "''", "\"", "`", "--", "/*", "*/", "*", ";", " ", "\n");
        Random random = new Random(1);
        for (int i = 0; i < 50_000; i++) {
            StringBuilder sql = new StringBuilder(
                    i % 4 == 0 ? parts.get(i / 4 % 2) : i % 4 == 1 ? "update t set " : "update t set t = 1 where ");
            random.ints(random.nextInt(10), 0, parts.size()).forEach(part -> sql.append(parts.get(part)));

            assertThatCode(() -> RowAccess.of(sql.toString())).as("%s", sql).doesNotThrowAnyException();
        }
    }
}
