package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties of statements that are known from their text. */
class SqlTextTest {

    private static List<String> statements(String sql) {
        List<String> found = new ArrayList<>();
        for (int at = 0; at < sql.length(); ) {
            int next = SqlScript.next(sql, at);
            found.add(sql.substring(at, next).strip());
            at = next;
        }
        return found;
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
        assertThat(SqlText.of(sql).mayEnd()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"select '\\'; commit", "--x\rCOMMIT", "/* a */ end", "\u00a0;select 1;abort", "select 1;'x'end"})
    void whatHasAnEndingWordBehindAnythingIsNot(String sql) {
        assertThat(SqlText.of(sql).mayEnd()).isTrue();
    }

    @Test
    void aMessageNamesTheStatementAndNoneOfItsValues() {
        assertThat(SqlText.of("/* x */ set password 'secret'").beginning())
                .isEqualTo("the statement 'set password ...'");
        assertThat(SqlText.of("'secret'").beginning()).isEqualTo("a statement");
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
                "select $a".repeat(many) + "; select 2",
                "select '''" + "; ''".repeat(many))) {
            SqlText.of(text);
            assertThat(statements(text)).isNotEmpty();
        }
    }
}
