package io.nemcon.cli.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Effects, output and exit codes of {@code nemcon outbox}. */
class OutboxCommandTest {

    private static final String URL = "jdbc:h2:mem:outbox_command";

    private final JdbcDataSource database = new JdbcDataSource();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Connection open;

    @BeforeEach
    void connect() throws SQLException {
        database.setURL(URL);
        database.setUser("sa");
        open = database.getConnection(); // keeps the database
    }

    @AfterEach
    void close() throws SQLException {
        open.close();
    }

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--url", URL, "--user", "sa"));
        return new CommandLine(new OutboxCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(all.toArray(String[]::new));
    }

    private void refuse(String which) throws SQLException {
        try (Statement statement = open.createStatement()) {
            statement.execute(
                    "UPDATE PUBLIC.NEMCON_OUTBOX SET failures = 3, failure = 'no room', retry_at = 7 WHERE " + which);
        }
    }

    @Test
    void aWarningAboutThePasswordFileNamesTheCommand(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("password"), "wrong");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        run("list", "--password-file", file.toString());

        assertThat(err.toString().lines().findFirst().orElseThrow())
                .startsWith("outbox list: ")
                .contains(file.toString());
    }

    @Test
    void refusedMessagesAreListedRetriedAndDroppedAndOthersLeftAlone() throws Exception {
        assertThat(run("list")).isEqualTo(1);
        assertThat(err.toString()).contains("no outbox message was sent yet");

        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            for (String text : List.of("refused", "fine")) {
                nemcon.outbox(database).alsoWithoutTransaction().send("mails", "anna", text);
            }
        }
        refuse("seq = 1");

        assertThat(run("list")).isZero();
        assertThat(out.toString()).isEqualTo("1 to mails with key anna, refused 3 times: no room\n");
        assertThat(err.toString()).contains("2 messages are waiting for delivery, 1 of them was refused");
        assertThat(run("list", "--output", "json")).isZero();
        assertThat(out.toString()).contains("\"waiting\":2", "\"message\":1", "\"failure\":\"no room\"");

        assertThat(run("drop")).as("which one?").isEqualTo(2);
        assertThat(run("drop", "--message", "2")).isEqualTo(1);
        assertThat(err.toString()).contains("message 2 was not refused");
        assertThat(run("drop", "--message", "1", "--output", "json")).isZero();
        assertThat(out.toString()).isEqualTo("{\"dropped\":1}\n");

        refuse("seq = 2");
        assertThat(run("retry")).isZero();
        assertThat(err.toString()).contains("1 message retried");
        assertThat(run("list", "--output", "json")).isZero();
        assertThat(out.toString()).contains("\"waiting\":1", "\"refused\":[]");
    }
}
