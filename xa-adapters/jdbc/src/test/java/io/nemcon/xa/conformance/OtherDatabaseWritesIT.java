package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.fixtures.database.PlainSql;
import jakarta.transaction.RollbackException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Statements in undo mode that write to another database without naming it. */
@ParameterizedClass
@EnumSource(
        value = DatabaseAndMode.class,
        names = {"MYSQL_UNDO", "MARIADB_UNDO"})
class OtherDatabaseWritesIT extends StatementRisksFixture {

    private static final String THROUGH_VIEW = "insert into archived values (1)";

    @BeforeEach
    void createArchive() throws SQLException {
        administerServer("create database archive");
        administerServer("create table archive.history (id int primary key)");
        administerServer("create view conformance.archived as select id from archive.history");
        database.installModeSchema();
        start(RiskPolicy.REFUSE);
        administerServer("grant all on archive.* to contract");
    }

    @AfterEach
    void dropArchive() throws Exception {
        if (transactions != null && transactions.getTransaction() != null) {
            transactions.rollback();
        }
        administerServer("drop database if exists archive");
        administerServer("delete from mysql.db where db = 'archive'");
        administerServer("flush privileges");
    }

    private void writeToOtherResource() throws SQLException {
        PlainSql.execute(other, "insert into sale values (1)");
    }

    @Test
    void suchAStatementIsRefusedInATransactionWithAnotherResource() throws Exception {
        execute("create procedure archives() insert into archived values (1)");
        for (String sql : List.of(
                THROUGH_VIEW,
                "call archives()",
                "prepare s from 'insert into archive.history values (1)'",
                "prepare s from @text")) {
            transactions.begin();
            writeToOtherResource();
            execute("set @text = 'delete from archive.history'");

            assertThatThrownBy(() -> execute(sql), sql)
                    .hasCauseInstanceOf(RiskRefusedException.class)
                    .hasMessageContainingAll("uncaptured-routine:shop:", "archive.history");
            assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
        }
        assertThat(PlainSql.number(source, "select count(*) from archive.history"))
                .isZero();
    }

    @Test
    void theCommitIsRefusedIfTheOtherResourceComesLater() throws Exception {
        transactions.begin();
        execute(THROUGH_VIEW);
        writeToOtherResource();

        assertThatThrownBy(transactions::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("uncaptured-routine:shop:archived");
        assertThat(PlainSql.number(source, "select count(*) from archive.history"))
                .isZero();
    }

    @Test
    void aTransactionInThisDatabaseAloneMayWriteThereAndAnyMayRead() throws Exception {
        transactions.begin();
        execute(THROUGH_VIEW);
        transactions.commit();
        transactions.begin();
        writeToOtherResource();
        execute("insert into item select id from archived");
        transactions.commit();

        assertThat(rows("item")).isOne();
        assertThat(risks()).isEmpty();
        assertThat(notChecked()).isEmpty();
    }
}
