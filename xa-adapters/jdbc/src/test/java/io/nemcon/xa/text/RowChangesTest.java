package io.nemcon.xa.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowChangesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t VALUES (1)",
                "/* why */ update t set a = 1",
                "truncate t",
                "{call pay(?)}",
                "{? = call pay(?)}",
                "with gone as (delete from t returning *) select * from gone",
                "with a as (select 1) update \"t\" set b = 1",
                "select id from final table (insert into t values (1))",
                "set @a = 1; replace into t values (@a)",
                "begin update t set a = 1; end;",
                "explain analyze delete from t",
                "do $$ begin insert into t values (1); end $$",
                "copy t (a) from '/data'"
            })
    void aStatementThatChangesRowsIsRecognized(String sql) {
        assertThat(SqlText.of(sql, SqlDialect.POSTGRESQL).changesRows()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "explain update t set a = 1",
                "do $$ begin perform 1; end $$",
                "select 1 as update, (delete) from t",
                "select * from t for update",
                "select * from (select * from t for no key update) a for update skip locked",
                "with a as (select replace(b, '(delete from t', '') from t) select * from a for update of a",
                "select insert('abc', 1, 1, 'x'), (update_count) from t",
                "set lock_timeout = 1",
                "show tables",
                "call next value for ids",
                "create table t (a int references u on delete cascade)",
                "copy t to '/data'"
            })
    void anyOtherStatementIsNoChange(String sql) {
        assertThat(SqlText.of(sql, SqlDialect.POSTGRESQL).changesRows()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# it's a comment\nupdate t set a = 1",
                "/* not /* nested */ delete from t",
                "/*!50000 insert into t values (1) */",
                "/*!99999 select */ delete from t",
                "set statement max_statement_time = 1 for update t set a = 1",
                "if 1 then insert t values (1); end if",
                "select 1 --1; delete from t"
            })
    void aChangeIsRecognizedInTheSyntaxOfMySql(String sql) {
        SqlText text = SqlText.of(sql, SqlDialect.MYSQL);

        assertThat(text.changesRows()).isTrue();
        assertThat(text.isPlainRead()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if not exists (select 1 from t) insert t values (1)",
                "if @a = 1 insert into t values (1)",
                "set nocount on delete t",
                "set nocount on update t set a = 1",
                "select [it's] from t exec pay",
                "declare @a int merge t using u on t.a = u.a when matched then delete;"
            })
    void aChangeIsRecognizedInSqlServerWithoutASemicolonBeforeIt(String sql) {
        SqlText text = SqlText.of(sql, SqlDialect.SQL_SERVER);

        assertThat(text.changesRows()).isTrue();
        assertThat(text.isPlainRead()).isFalse();
    }
}
