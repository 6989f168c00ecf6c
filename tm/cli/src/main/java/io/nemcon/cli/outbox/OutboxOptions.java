package io.nemcon.cli.outbox;

import io.nemcon.cli.context.UserSettings;
import io.nemcon.cli.login.CommandAnswer;
import io.nemcon.cli.login.DatabaseLogin;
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
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options and error handling that the commands of {@code nemcon outbox} and {@code nemcon offsets} share. */
final class OutboxOptions {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    private boolean inJson;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** The work of one command on the outbox's table. */
    interface Work {
        void with(Connection connection, OutboxTable table, PrintWriter out) throws SQLException, IOException;
    }

    int run(Work work) throws IOException {
        return run(MessageTable.Kind.OUTBOX, "no outbox message was sent yet", work);
    }

    int runOnOffsets(Work work) throws IOException {
        return run(MessageTable.Kind.OFFSETS, "no listener has stored an offset here", work);
    }

    private int run(MessageTable.Kind kind, String whyMissing, Work work) throws IOException {
        CommandSpec spec = Objects.requireNonNull(command);
        PrintWriter out = spec.commandLine().getOut();
        try {
            inJson = UserSettings.isJson(output, spec);
            AdapterSettings settings = login.settings(Mode.TWO_PHASE, TIMEOUT);
            try (Connection connection = DriverManager.getConnection(settings.url(), settings.driverProperties())) {
                OutboxTable table = OutboxTable.of(connection);
                MessageTable needed = new MessageTable(table, kind);
                if (!needed.exists(connection)) {
                    say("there is no table " + needed.name() + " in this database: " + whyMissing);
                    return CommandAnswer.FAILED;
                }
                work.with(connection, table, out);
                return CommandAnswer.DONE;
            }
        } catch (SQLException e) {
            say(Connecting.describe(e));
            return CommandAnswer.isSilent(e) ? CommandAnswer.NO_ANSWER : CommandAnswer.FAILED;
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(spec.commandLine(), String.valueOf(bad.getMessage()));
        } finally {
            out.flush();
        }
    }

    /**
     * Changes messages, and says how many.
     *
     * @param sql a statement that ends with a condition
     * @param message the number of the only one; null for all
     * @throws SQLException if there is none
     */
    void change(Connection connection, String sql, @Nullable Long message, PrintWriter out, String done)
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
            report(changed, out, done);
        }
    }

    /** Says how many messages were changed. */
    void report(int changed, PrintWriter out, String done) throws IOException {
        if (inJson) {
            out.println(CommandAnswer.json(json -> json.writeNumberField(done, changed)));
        } else {
            say(Plurals.count(changed, "message", "messages") + " " + done);
        }
    }

    boolean isJson() {
        return inJson;
    }

    /** Prints a message to standard error, apart from the output that programs read. */
    void say(String text) {
        CommandAnswer.say(command, text);
    }
}
