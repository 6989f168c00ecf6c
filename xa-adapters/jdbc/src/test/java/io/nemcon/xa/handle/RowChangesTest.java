package io.nemcon.xa.handle;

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
                "copy t (a) from '/data'"
            })
    void aStatementThatChangesRowsIsRecognized(String sql) {
        assertThat(RowChanges.in(sql)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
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
        assertThat(RowChanges.in(sql)).isFalse();
    }
}
