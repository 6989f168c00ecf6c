package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.recovery.Listed;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application with an embedded H2 is killed: what has voted is there when its database is opened again, guarded, and
 * is ended by an agent.
 */
class H2UndoKilledIT {

    private static final String VOTED = "voted";

    private ChildProcess application;

    @TempDir
    private Path logs;

    /** The application: it moves money in two branches, both vote, and that is the last thing it does. */
    static final class Application extends UndoneH2 {

        private Application(String url) {
            super(url);
        }

        public static void main(String[] args) throws SQLException, InterruptedException {
            Application self = new Application(args[0]);
            self.connect();
            for (String sql : ACCOUNTS) {
                self.run(sql);
            }
            self.install();
            if (args.length > 1) {
                self.decide(args[0]);
                return;
            }
            self.voted(self.open("one"), WITHDRAW_TEN, "delete from account where id = 2");
            self.voted(self.open("other"), "insert into account values (3, 300)");
            System.out.println(VOTED);
            Thread.sleep(Long.MAX_VALUE);
        }

        /** Its commit decides a transaction, and that is the last thing it does. */
        private void decide(String url) throws SQLException, InterruptedException {
            run("create table nemcon_decision (gtrid char(56) primary key, outcome char(1), decided_at bigint)");
            try (Connection connection = DriverManager.getConnection(url, "sa", "");
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute("call nemcon.capture(true)");
                connection.rollback();
                statement.execute("insert into nemcon_decision values ('one', 'C', 0)");
                statement.execute(WITHDRAW_TEN);
                statement.execute("call nemcon.vote(x'" + "07".repeat(40) + "', true, 'shop')");
                System.out.println(VOTED);
                Thread.sleep(Long.MAX_VALUE);
            }
        }
    }

    /** Whoever opens it next. */
    private static final class Next extends UndoneH2 {
        Next(String url) throws SQLException {
            super(url);
            other = DriverManager.getConnection(url, "sa", "");
        }
    }

    @AfterEach
    void end() throws InterruptedException {
        if (application != null) {
            application.kill();
        }
    }

    private void runUntilItHasVoted(String... arguments) throws IOException {
        application = ChildProcess.start("application", logs, JvmLaunch.SMALL, Application.class, arguments)
                .awaitLine(VOTED);
    }

    @Test
    void whatHasVotedIsThereAgain(@TempDir Path folder) throws Exception {
        String url = "jdbc:h2:" + folder.resolve("bank") + ";LOCK_TIMEOUT=50";
        runUntilItHasVoted(url);
        application.kill();

        Next next = new Next(url);
        assertThat(next.rows("select id, balance from account order by id")).containsExactly("1,90", "3,300");
        for (String sql : List.of(
                "update account set balance = 0 where id = 1",
                "insert into account values (2, 0)",
                "delete from account where id = 3")) {
            assertThatThrownBy(() -> next.run(sql)).as(sql).hasMessageContaining("not decided yet; try again");
        }

        try (RecoverableResource agent = new H2Adapter()
                .open(new AdapterSettings(
                        new ResourceName("bank"),
                        url,
                        "sa",
                        "",
                        Map.of(Mode.PROPERTY, "undo"),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(5),
                        false))
                .recoverable()) {
            List<Listed> prepared = agent.prepared();
            assertThat(prepared).hasSize(2);
            for (Listed one : prepared) {
                assertThat(agent.rollback(one)).isEmpty();
            }
            assertThat(agent.prepared()).isEmpty();
        }
        assertThat(next.rows("select id, balance from account order by id")).containsExactly("1,100", "2,100");
        next.run("update account set balance = 0");
        next.other.close();
    }

    /** The other databases commit at once, because this one has. */
    @Test
    void whatItHasDecidedIsThereAgain(@TempDir Path folder) throws Exception {
        String url = "jdbc:h2:" + folder.resolve("bank");
        runUntilItHasVoted(url, "decides");
        application.kill();

        Next next = new Next(url);
        assertThat(next.rows("select balance from account where id = 1")).containsExactly("90");
        assertThat(next.rows("select outcome from nemcon_decision")).containsExactly("C");
        next.other.close();
    }

    @Test
    void aTableThatIsChangedBeforeAnybodyLooksIsGuardedOnceItIsTakenUp(@TempDir Path folder) throws Exception {
        String url = "jdbc:h2:" + folder.resolve("bank") + ";LOCK_TIMEOUT=50";
        runUntilItHasVoted(url);
        application.kill();

        Next next = new Next(url);
        next.run("alter table account add column currency varchar(3) default 'EUR'"); // a migration at the start
        next.install();
        assertThatThrownBy(() -> next.run("update account set balance = 0 where id = 1"))
                .hasMessageContaining("not decided yet; try again");
        H2UndoLog log = new H2UndoLog();
        for (Listed one : log.open(next.other)) {
            log.undo(next.other, one.branch());
        }
        assertThat(next.rows("select * from account order by id")).containsExactly("1,100,EUR", "2,100,EUR");
        next.other.close();
    }
}
