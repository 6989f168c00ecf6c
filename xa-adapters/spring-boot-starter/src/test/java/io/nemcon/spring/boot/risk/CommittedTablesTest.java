package io.nemcon.spring.boot.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.spring.boot.risk.CommittedTables.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a plain statement for the same table of the same database counts as a repair. */
class CommittedTablesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "insert into job(id, state) values (?, ?) | a | update job j1_0 set state=? | true",
                "/* insert */ INSERT INTO `Job` VALUES (?) | a | DELETE FROM job WHERE id = ?; | true",
                "insert into job values (?) | b | update job set state=? | false",
                "insert into job values (?) | a | update jobs set state=? | false",
                "update job, item set state=?, n=? | a | update job set state=? | false",
                "update job join item using (id) set n=? | a | update job set state=? | false",
                "insert into job values (1); delete from item | a | update job set state=? | false",
                "call start_job() | a | call start_job() | false"
            })
    void aLaterWriteRepairsAnEarlierOne(String first, String resource, String later, boolean repairs) {
        CommittedTables tables = new CommittedTables();
        tables.add(List.of(new Statement("a", first)), false);
        tables.add(List.of(new Statement(resource, later)), true);

        assertThat(tables.wereAllWrittenAgain()).isEqualTo(repairs);
    }

    @Test
    void workBeyondTheLimitNeverCountsAsRepaired() {
        CommittedTables tables = new CommittedTables();
        for (int i = 0; i <= CommittedTables.ENTRIES_MAX; i++) {
            tables.add(List.of(new Statement("a", "delete from job")), i > 0);
        }

        assertThat(tables.wereAllWrittenAgain()).isFalse();
    }
}
