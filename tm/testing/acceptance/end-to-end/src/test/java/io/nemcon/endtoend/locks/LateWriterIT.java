package io.nemcon.endtoend.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.endtoend.EndToEnd;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.TmGroup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A process that wakes up after it lost its lock writes nothing more. In a transaction the group refuses the commit,
 * also with one database. Outside of one the row refuses it, if statements carry the fencing token as docs/guides/locks.md
 * says.
 */
@Tag("release")
class LateWriterIT extends EndToEnd {

    private static final String DONE = "done";

    @Test
    void whatALateHolderWritesIsRefusedByTheGroupOrByTheRow() throws Exception {
        BankServer bank = teardown.add(DatabaseKind.POSTGRESQL.start("bank", folder, 20, 0));
        bank.bank().create(1, 10);
        PlainSql.execute(bank.bank().plain(), "ALTER TABLE account ADD COLUMN token BIGINT NOT NULL DEFAULT 0");
        TmGroup group = teardown.add(TmGroup.start(folder, 1));
        Puppet late = puppet("late", group, bank);
        Puppet next = puppet("next", group, bank);
        late.ready();
        next.ready();
        late.locks("lock account");
        assertThat(late.does("fence account")).as("rows").isEqualTo("1");
        assertThat(late.does("store account 20")).as("rows").isEqualTo("1");
        CompletableFuture<String> waiting = next.asks("main", "lock account");
        new LockShown(group.endpoints()).awaitWaiters("account", 1);

        late.signal(Signals.STOP);
        assertThat(next.token(waiting)).isPositive();
        assertThat(next.does("fence account")).as("rows").isEqualTo("1");
        late.signal(Signals.CONT);

        assertThat(late.does("store account 30")).as("rows").isEqualTo("0");
        assertThat(late.does("fence account")).as("rows").isEqualTo("0");
        assertThat(late.does("begin")).isEqualTo(DONE);
        assertThat(late.does("write 40")).isEqualTo(DONE);
        assertThat(late.does("commit")).isEqualTo("LOCK_LOST");
        assertThat(next.does("read")).isEqualTo("20");
        assertThat(next.does("store account 50")).as("rows").isEqualTo("1");
        assertThat(late.does("write 60")).as("a statement without a token").isEqualTo(DONE);
        assertThat(next.does("read")).as("nothing guards against it").isEqualTo("60");
    }

    private Puppet puppet(String name, TmGroup group, BankServer bank) throws Exception {
        List<BankLogin> logins = List.of(bank.login(name, bank.port()));
        return teardown.add(Puppet.start(name, group.endpoints(), logins, folder));
    }
}
