package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** On MySQL and MariaDB a lock after the first statement is refused only if the transaction has a snapshot. */
record LateLocks(ContractCase test, ContractApplication application) {

    private static final String INSERT = "insert into account values (100, 0)";

    void verify() throws Exception {
        assertGrantedAfter(INSERT);
        assertGrantedAfter("update account set balance = balance + 1 where id = 2");
        assertRefusedAfter("select balance from account where id = 2");
        assertRefusedAfter(INSERT, "select balance from account where id = 2");
        assertGrantedAfter("insert into account select 100, balance from account where id = 2");
        if (test.login().mode() != Mode.UNDO) { // an undo log has to be installed again after such changes
            verifyHiddenReads();
        }
    }

    private void verifyHiddenReads() throws Exception {
        try {
            administer(
                    "create table conformance.rate (percent int)",
                    "create function conformance.rate_now() returns int reads sql data begin declare found int;"
                            + " select count(*) into found from conformance.rate; return found; end");
            assertGrantedOnlyWithFreshReads("insert into account values (100, rate_now())");
            administer("create trigger conformance.reads_rate before insert on conformance.account for each row"
                    + " begin declare found int; select count(*) into found from conformance.rate; end");
            assertGrantedOnlyWithFreshReads(INSERT);
        } finally {
            administer(
                    "drop trigger if exists conformance.reads_rate",
                    "drop function if exists conformance.rate_now",
                    "drop table if exists conformance.rate");
        }
    }

    private void administer(String... statements) throws SQLException {
        if (test.combination().product() == Product.MYSQL) {
            TestMySql.execute(statements);
        } else {
            TestMariaDb.execute(TestMariaDb.url("", TestMariaDb.port()), statements);
        }
    }

    private void assertGrantedAfter(String statement) throws Exception {
        assertThat(assertGrantedOnlyWithFreshReads(statement)).as(statement).isTrue();
    }

    private void assertRefusedAfter(String... statements) throws Exception {
        assertThat(assertGrantedOnlyWithFreshReads(statements)).isFalse();
    }

    /** Returns whether locks were granted. Asserts that this is so exactly if the next read is fresh. */
    private boolean assertGrantedOnlyWithFreshReads(String... statements) throws Exception {
        LockingTransaction transaction = application.transaction();
        transaction.begin();
        try (Connection own = application.orders().getConnection();
                Connection other = test.database().connect()) {
            for (String statement : statements) {
                ContractCase.execute(own, statement);
            }
            ContractCase.execute(other, "update account set balance = balance + 1 where id = 9");
            boolean granted = locksTwice(transaction);
            boolean fresh = balance(own) == balance(other);
            assertThat(granted).as("granted after %s", statements[0]).isEqualTo(fresh);
            return granted;
        } finally {
            transaction.rollback();
        }
    }

    private static boolean locksTwice(LockingTransaction transaction) throws InterruptedException {
        try {
            transaction.lock("late");
        } catch (LockException refused) {
            assertThat(refused.kind()).isEqualTo(LockException.Kind.TOO_LATE);
            return false;
        }
        transaction.lock("later"); // the check for the first one has taken no snapshot
        return true;
    }

    private static int balance(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select balance from account where id = 9")) {
            row.next();
            return row.getInt(1);
        }
    }
}
