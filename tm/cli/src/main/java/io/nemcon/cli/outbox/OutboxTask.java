package io.nemcon.cli.outbox;

import io.nemcon.cli.context.FormattedTask;
import io.nemcon.cli.login.DatabaseLogin;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.client.outbox.internal.MessageTable;
import io.nemcon.client.outbox.internal.OutboxTable;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** Base of the commands of {@code nemcon outbox} and {@code nemcon offsets}: their options and error handling. */
abstract class OutboxTask extends FormattedTask {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    private final MessageTable.Kind kind;

    /** @param kind the table that the command needs */
    OutboxTask(MessageTable.Kind kind) {
        this.kind = kind;
    }

    OutboxTask() {
        this(MessageTable.Kind.OUTBOX);
    }

    /** Does the command's work, once its table is known to exist. */
    abstract void run(Connection connection, OutboxTable table, PrintWriter out) throws SQLException, IOException;

    @Override
    protected final int run(PrintWriter out) throws IOException {
        AdapterSettings settings = login.settings(Mode.TWO_PHASE, TIMEOUT);
        try (Connection connection = DriverManager.getConnection(settings.url(), settings.driverProperties())) {
            OutboxTable table = OutboxTable.of(connection);
            MessageTable needed = new MessageTable(table, kind);
            if (!needed.exists(connection)) {
                String why = kind == MessageTable.Kind.OUTBOX
                        ? "no outbox message was sent yet"
                        : "no listener has stored an offset here";
                say("there is no table " + needed.name() + " in this database: " + why);
                return CommandAnswer.FAILED;
            }
            run(connection, table, out);
            return CommandAnswer.DONE;
        } catch (SQLException e) {
            say(Connecting.describe(e));
            return CommandAnswer.isSilent(e) ? CommandAnswer.NO_ANSWER : CommandAnswer.FAILED;
        }
    }

    /**
     * Changes messages, and says how many.
     *
     * @param sql a statement that ends with a condition
     * @param message the number of the only one; null for all
     * @throws SQLException if there is none
     */
    void change(Connection connection, String sql, @Nullable Long message, String done)
            throws SQLException, IOException {
        try (PreparedStatement change = connection.prepareStatement(sql + (message == null ? "" : " AND seq = ?"))) {
            if (message != null) {
                change.setLong(1, message);
            }
            int changed = change.executeUpdate();
            if (changed == 0 && message != null) {
                throw new SQLException("message " + message
                        + " was not refused, or has been delivered in the meantime: see nemcon" + " outbox list");
            }
            report(changed, done);
        }
    }

    /** Says how many messages were changed. */
    void report(int changed, String done) throws IOException {
        if (isJson()) {
            printJson(Map.of(done, changed));
        } else {
            say(Plurals.count(changed, "message", "messages") + " " + done);
        }
    }
}
