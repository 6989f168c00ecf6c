package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Statements at which MariaDB commits elsewhere: inside a branch it refuses them by itself, however they are hidden.
 */
class MariaDbHiddenEndIT extends MariaDbTest {

    private static final List<String> COMMITTING = List.of(
            "/*!50000 commit */",
            "/*M! create table hidden (a int) */",
            "execute immediate 'commit'",
            "execute immediate 'rollback'",
            "execute immediate 'create table hidden (a int)'",
            "begin not atomic commit; end",
            "begin not atomic create table hidden (a int); end",
            "set statement max_statement_time = 10 for commit",
            "call commits()",
            "call creates()",
            "analyze table account",
            "optimize table account",
            "flush tables",
            "grant select on *.* to somebody identified by 'x'");

    @Test
    void serverRefusesImplicitCommitsAndBranchCanStillRollBack() throws SQLException {
        NemconDataSource orders = open("orders");
        execute(orders, "create procedure commits() begin commit; end");
        execute(orders, "create procedure creates() begin create table hidden (a int); end");
        for (String sql : COMMITTING) {
            var transaction = withdrawTen(orders);

            assertThatThrownBy(() -> execute(orders, sql)).as(sql).isInstanceOf(SQLException.class);

            Branch branch = endWorkAndGetBranch(transaction);
            assertThat(branch.rollback()).as(sql).isEqualTo(BranchEnd.ROLLED_BACK);
            branch.release();
            assertThat(balance(1)).as(sql).isEqualTo("100");
        }
    }
}
