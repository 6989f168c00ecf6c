package io.nemcon.xa.innodb.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.Tokens;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteTargetsTest {

    private static Tokens tokens(String sql) {
        return Tokens.of(sql, SqlDialect.MYSQL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into audit.entry values (1)",
                "INSERT LOW_PRIORITY IGNORE `audit` . `entry` SET id = 1",
                "/* why */ replace audit.entry values (1)",
                "/*!50000 insert */ into audit.entry values (1)",
                "update audit.entry set id = 2",
                "update item i join audit.entry e on e.id = i.id set e.id = 2",
                "update (item, audit.entry) set price = 2",
                "update item i join (select 1 id) s using (id), audit.entry e set e.id = 2",
                "delete from audit.entry",
                "delete e.* from item i, audit.entry e where e.id = i.id",
                "load data infile 'entries.csv' into table audit.entry",
                "call audit.append(1)",
                "begin not atomic update item set price = 1; insert into audit.entry values (1); end"
            })
    void aWriteToAnotherDatabaseIsFound(String sql) {
        assertThat(WriteTargets.otherThan("shop", List.of(tokens(sql)))).contains("audit");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into shop.item values (1, 2.5)",
                "insert into item select e.id, e.price from audit.entry e on duplicate key update item.price = 1",
                "insert into item (name) values ('insert into audit.entry') -- update audit.entry",
                "update item audit set audit.price = replace(audit.name, 'a', 'b'), audit.name = ''",
                "update item i join stock s on greatest(i.id, s.id) = s.id set i.price = 1, s.pieces = 2",
                "update item i join (select e.id, e.price from audit.entry e) e on e.id = i.id set i.price = e.price",
                "delete i.*, s from item i join stock s using (id) where i.id in (select id from audit.entry)",
                "delete from item order by item.price, item.id limit 1",
                "select e.id, e.update from audit.entry e, shop.item for update"
            })
    void readsOfAnotherDatabaseAndQualifiedColumnsAreNotCrossDatabaseWrites(String sql) {
        assertThat(WriteTargets.otherThan("shop", List.of(tokens(sql)))).isEmpty();
    }

    @Test
    void unqualifiedTableNameResolvesToCurrentDatabase() {
        assertThat(WriteTargets.of(tokens("update entry, shop.item set price = 1"), "audit"))
                .containsExactly(new WriteTargets.Target("audit", "entry"), new WriteTargets.Target("shop", "item"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert into history values (1)", "update history set id = 2", "delete from history"})
    void tableNamedLikeDeleteModifierIsRecognizedAsWriteTarget(String sql) {
        assertThat(WriteTargets.of(tokens(sql), "shop")).containsExactly(new WriteTargets.Target("shop", "history"));
    }
}
