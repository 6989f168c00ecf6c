package io.nemcon.cli.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.client.outbox.internal.MessageTable;
import io.nemcon.client.outbox.internal.Outboxes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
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
        return run(new OutboxCommand(), arguments);
    }

    private int run(Object command, String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--url", URL, "--user", "sa"));
        return new CommandLine(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(all.toArray(String[]::new));
    }

    private int offsets(String arguments) {
        return run(new OffsetsCommand(), arguments.split(" "));
    }

    @Test
    void aStoredOffsetIsLoweredOnlyFromWhereItWasSeen() throws Exception {
        assertThat(offsets("list")).isEqualTo(1);
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory());
                Statement statement = open.createStatement()) {
            Outboxes.behind(nemcon.outbox(database)).tableOf(MessageTable.Kind.OFFSETS, database, open);
            statement.execute("INSERT INTO nemcon_consumed VALUES ('billing', 'id', 2, 'orders', 120, 0)");
        }
        String lower = "lower --consumer-group billing --topic orders --partition 2 --from 120 --to ";

        assertThat(offsets(lower + 121)).isEqualTo(2);
        assertThat(offsets(lower + 100)).isZero();
        assertThat(offsets(lower + 50)).isEqualTo(1);

        assertThat(offsets("list")).isZero();
        assertThat(out.toString()).containsPattern("billing +orders +2 +100 +id");
        assertThat(offsets("list --output json")).isZero();
        assertThat(out.toString()).contains("\"partition\":2,\"nextOffset\":100");
    }

    private void refuse(String which) throws SQLException {
        try (Statement statement = open.createStatement()) {
            statement.execute(
                    "UPDATE PUBLIC.NEMCON_OUTBOX SET failures = 3, failure = 'no room', retry_at = 7 WHERE " + which);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the warning is about POSIX permissions")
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
        assertThat(out.toString()).isEqualToNormalizingNewlines("1 to mails with key anna, refused 3 times: no room\n");
        assertThat(err.toString()).contains("2 messages are waiting for delivery, 1 of them was refused");
        assertThat(run("list", "--output", "json")).isZero();
        assertThat(out.toString()).contains("\"waiting\":2", "\"message\":1", "\"failure\":\"no room\"");

        assertThat(run("drop")).as("which one?").isEqualTo(2);
        assertThat(run("drop", "--message", "2")).isEqualTo(1);
        assertThat(err.toString()).contains("message 2 was not refused");
        assertThat(run("drop", "--message", "1", "--output", "json")).isZero();
        assertThat(out.toString()).isEqualToNormalizingNewlines("{\"dropped\":1}\n");

        refuse("seq = 2");
        assertThat(run("retry")).isZero();
        assertThat(err.toString()).contains("1 message retried");
        assertThat(run("list", "--output", "json")).isZero();
        assertThat(out.toString()).contains("\"waiting\":1", "\"refused\":[]");
    }

    @Test
    void messagesAreCountedByOwnerAndMovedWithTheirHeaders() throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            Outbox outbox = nemcon.outbox(database).alsoWithoutTransaction();
            outbox.owner("shop@orders").send("mails", "anna", null, Map.of("type", "a&b"));
            outbox.owner("shop2").send("mails", "anna", "of another owner");
            outbox.send("mails", "anna", null, Map.of("type", "old"));
            outbox.send("invoices", "anna", "of another topic");
        }
        refuse("seq <= 2");
        assertThat(run("list")).isZero();
        assertThat(err.toString())
                .contains("1 message of shop@orders" + System.lineSeparator(), "2 messages without an owner");
        assertThat(run("retry", "--owner", "shop2")).isZero();
        assertThat(err.toString()).contains("1 message retried");

        assertThat(run("move", "--to", "store@orders")).as("whose?").isEqualTo(2);
        assertThat(run("move", "--from", "shop@orders", "--to", "a'b")).isEqualTo(2);
        assertThat(run("move", "--from", "nobody", "--to", "store@orders")).isEqualTo(1);
        assertThat(run("move", "--from", "shop@orders", "--to", "store@orders", "--output", "json"))
                .isZero();
        assertThat(out.toString()).isEqualToNormalizingNewlines("{\"moved\":1}\n");
        assertThat(run("move", "--unowned", "--topic", "mails", "--to", "store@orders"))
                .isZero();

        assertThat(run("list", "--owner", "store@orders", "--output", "json")).isZero();
        assertThat(out.toString()).contains("\"owners\":[{\"owner\":\"store@orders\",\"waiting\":2}]");
        try (Statement statement = open.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT LISTAGG(headers, ' ') WITHIN GROUP (ORDER BY seq) FROM PUBLIC.NEMCON_OUTBOX")) {
            row.next();
            assertThat(row.getString(1))
                    .isEqualTo("owner:orders&store@&type=a%26b owner:shop2& owner:orders&store@&type=old ");
        }
    }

    @Test
    void aScheduledMessageIsListedAndCanBeDroppedButIsNotRetriedEarly() throws Exception {
        Instant tomorrow = Instant.ofEpochMilli(System.currentTimeMillis()).plus(Duration.ofDays(1));
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            nemcon.outbox(database).alsoWithoutTransaction().notBefore(tomorrow).send("mails", "anna", "reminder");
        }

        assertThat(run("retry")).isZero();
        assertThat(run("list")).isZero();
        assertThat(out.toString())
                .isEqualToNormalizingNewlines("1 to mails with key anna, scheduled for " + tomorrow + "\n");
        assertThat(run("drop", "--message", "1")).isZero();
    }
}
