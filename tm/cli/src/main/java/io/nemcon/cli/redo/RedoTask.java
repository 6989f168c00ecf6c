package io.nemcon.cli.redo;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.cli.context.FormattedTask;
import io.nemcon.cli.login.DatabaseLogin;
import io.nemcon.cli.node.Moment;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.redo.Redo;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.RedoFiles;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base of the commands of {@code nemcon redo}: their options and error handling. */
abstract class RedoTask extends FormattedTask {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    @Option(
            names = "--from",
            required = true,
            paramLabel = "FOLDER",
            description = "Folder with an agent's redo log. Repeat it if several agents wrote one.")
    private List<Path> folders = List.of();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = Moment.class,
            description = "Only transactions since this time, such as 2026-05-31T09:30, or 2h for the last two hours.")
    private @Nullable Instant since;

    @Option(names = "--gtrid", paramLabel = "ID", description = "Only the transaction with this id.")
    private @Nullable String gtrid;

    /** The fields of a branch that every command shows. */
    public record BranchJson(String tx, String branch, String application, Instant at, long rows) {
        BranchJson(ChangedBranch branch, long rows) {
            this(
                    branch.id().gtrid().toString(),
                    branch.id().toString(),
                    branch.application(),
                    Instant.ofEpochMilli(branch.preparedAtMs()),
                    rows);
        }
    }

    /** Does the command's work. Returns the exit code. */
    abstract int execute(PrintWriter out) throws SQLException, IOException;

    @Override
    protected final int run(PrintWriter out) {
        try {
            return execute(out);
        } catch (SQLException e) {
            say(Connecting.describe(e));
            return CommandAnswer.FAILED;
        } catch (IOException e) {
            say(String.valueOf(e.getMessage()));
            return CommandAnswer.FAILED;
        }
    }

    RedoFiles files() throws IOException {
        return RedoFiles.findIn(folders, login.resource());
    }

    /** @throws IllegalArgumentException if {@code --gtrid} is not the id of a transaction */
    Redo.Choice choice() {
        Gtrid one = gtrid == null ? null : Gtrid.parse(gtrid);
        if (gtrid != null && one == null) {
            throw new IllegalArgumentException("--gtrid " + gtrid + " is not a transaction id: use the "
                    + 2 * Gtrid.LENGTH_BYTES + " hexadecimal digits from 'nemcon redo list'");
        }
        return new Redo.Choice(since == null ? 0 : since.toEpochMilli(), one);
    }

    boolean isDatabaseNamed() {
        return login.isNamed();
    }

    /** Connects to the database. Returns null if it does not answer, after printing why. */
    @Nullable
    Redo connect() throws SQLException {
        AdapterSettings settings = login.settings(Mode.UNDO, TIMEOUT);
        try {
            return new Redo(
                    Connecting.connect(
                            Adapters.urlForDriver(settings.url()), settings.driverProperties(), TIMEOUT.toMillis()),
                    settings.url());
        } catch (SQLException e) {
            if (CommandAnswer.isSilent(e)) {
                say("the database does not answer: " + JdbcPasswords.masked(String.valueOf(e.getMessage())));
                return null;
            }
            throw e;
        }
    }
}
