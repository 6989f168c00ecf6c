package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FaultyProxy;
import io.nemcon.xa.testkit.TestH2Server;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.h2.tools.Server;
import org.junit.jupiter.api.Test;

/** Undo mode on an H2 server: what it costs, counted in messages, and what the server needs. */
class H2UndoServerTest extends UndoneH2 {

    H2UndoServerTest() {
        super(TestH2Server.url("undone", TestH2Server.port()));
    }

    @Test
    void captureCostsNoMessageAndAVoteOne() throws Exception {
        for (String sql : ACCOUNTS) {
            run(sql);
        }
        install();
        try (FaultyProxy proxy = new FaultyProxy(TestH2Server.port())) {
            NemconDataSource shop = open(builder("shop")
                    .url(TestH2Server.url("undone", proxy.port()))
                    .maximumPoolSize(1)
                    .pool(pool -> pool.setKeepaliveTime(0)));
            withdrawTen(shop);
            transactions.commit();

            int before = proxy.messages();
            withdrawTen(shop);
            int work = proxy.messages() - before;
            transactions.commit();
            int all = proxy.messages() - before;
            assertThat(work).as("prepares the statement, and runs it").isEqualTo(2);
            assertThat(all - work).as("votes, and commits").isEqualTo(2);
        }
    }

    @Test
    void aServerWithoutTheTriggerIsToldWhatItLacks() throws Exception {
        Process bare = new ProcessBuilder(List.of(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        Server.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .getPath(),
                        Server.class.getName(),
                        "-tcp",
                        "-ifNotExists",
                        "-tcpPort",
                        "0"))
                .redirectErrorStream(true)
                .start();
        try (BufferedReader out = bare.inputReader(StandardCharsets.UTF_8)) {
            String port = out.readLine().replaceAll(".*tcp://[^:]+:([0-9]+).*", "$1");
            try (var connection =
                    DriverManager.getConnection("jdbc:h2:tcp://localhost:" + port + "/mem:bare", "sa", "")) {
                connection.createStatement().execute("create table account(id int primary key)");
                assertThat(new H2UndoSchema()
                                .install(connection, new Choice(List.of(), Capture.UNDO, List.of()))
                                .refusals())
                        .extracting(Difference::sentence)
                        .containsExactly("the H2 server can't load Nemcon's trigger class, which has to run inside the"
                                + " server;"
                                + " put nemcon-xa-adapters.jar on the class path of the server, and restart it");
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        } finally {
            bare.destroyForcibly().waitFor();
        }
    }
}
