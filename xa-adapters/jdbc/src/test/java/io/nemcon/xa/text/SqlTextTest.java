package io.nemcon.xa.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties of statements that are known from their text. */
class SqlTextTest {

    private static SqlText read(String sql) {
        return SqlText.of(sql, SqlDialect.H2);
    }

    private static List<String> statements(String sql) {
        return statements(sql, SqlDialect.H2);
    }

    private static List<String> statements(String sql, SqlDialect dialect) {
        return SqlText.of(sql, dialect).statements().stream().map(SqlText::sql).toList();
    }

    @Test
    void eachDatabaseHasItsOwnQuotesAndComments() {
        assertThat(statements("select 1 # on failure; rollback\n from t", SqlDialect.MYSQL))
                .hasSize(1);
        assertThat(statements("select 1 # 2; rollback", SqlDialect.POSTGRESQL)).hasSize(2);
        assertThat(statements("select e'\\'; commit'", SqlDialect.POSTGRESQL)).hasSize(1);
        assertThat(statements("select '\\'; commit", SqlDialect.POSTGRESQL)).hasSize(2);
        assertThat(statements("select q'[it's; commit]' from dual", SqlDialect.ORACLE))
                .hasSize(1);
        assertThat(statements("select [a; commit] from t", SqlDialect.SQL_SERVER))
                .hasSize(1);
        assertThat(statements("select 1 // a; commit", SqlDialect.H2)).hasSize(1);
    }

    @Test
    void aSettingOfAnOracleSessionIsNoSchemaChange() {
        assertThat(SqlText.of("ALTER SESSION SET time_zone = 'UTC'", SqlDialect.ORACLE)
                        .isDefinition())
                .isFalse();
        assertThat(SqlText.of("ALTER TABLE session ADD a int", SqlDialect.ORACLE)
                        .isDefinition())
                .isTrue();
    }

    @Test
    void aStringIsTakenApartAtItsSemicolonsAndNotAtQuotedOnes() {
        assertThat(statements("select ';', \";\", `;` /* ; /* ; */ ; */ -- ;\r; commit"))
                .hasSize(2)
                .last()
                .isEqualTo("commit");
        assertThat(statements("select $a$;$b$;$a$; commit")).hasSize(2);
        assertThat(statements("select 1 as a$b$; commit; select 2 as c$b$")).hasSize(3);
        assertThat(statements("create function f() begin a; b; end; commit")).hasSize(1);
        assertThat(statements("insert into t values ('begin'); insert into t values ('create')"))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select case when a = 1 then 2 end from t",
                "insert into t values ('a; b')",
                "select 1;",
                "  update t set week_end = 1, end_date = 2",
                "/* a comment */ select 1",
                "select 1; select 2",
            })
    void anOrdinaryStatementIsClear(String sql) {
        assertThat(read(sql).mayEnd()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"select '\\'; commit", "select 'open", "\u00a0;select 1;abort", "select 1;'x'end"})
    void whatHasAnEndingWordBehindAnythingIsNot(String sql) {
        assertThat(read(sql).mayEnd()).isTrue();
    }

    @Test
    void aMessageNamesTheStatementAndNoneOfItsValues() {
        assertThat(read("/* x */ set password 'secret'").beginning()).isEqualTo("the statement 'set password ...'");
        assertThat(read("'secret'").beginning()).isEqualTo("a statement");
    }

    /** With work that grew with the square of the text each of these would take hours. */
    @Test
    @Timeout(120)
    void textsOfMillionsOfCharactersAreReadInOnePass() {
        int many = 500_000;
        for (String text : List.of(
                "insert into t values ('" + "create; begin ".repeat(many) + "')",
                "insert into t values (1);".repeat(many),
                "create table t (a int);".repeat(many),
                "/* ".repeat(many) + "*/ ".repeat(many) + "select 1; select 2",
                "/* " + "x".repeat(many) + " */ select '" + "x".repeat(many) + "'",
                "select $a".repeat(many) + "; select 2",
                "select '''" + "; ''".repeat(many))) {
            for (SqlDialect dialect : List.of(SqlDialect.POSTGRESQL, SqlDialect.MYSQL)) {
                SqlText read = SqlText.of(text, dialect);
                assertThat(read.isPlainRead() && (read.changesRows() || read.mayEnd()))
                        .isFalse();
                assertThat(read.statements()).isNotEmpty();
            }
        }
    }
}
