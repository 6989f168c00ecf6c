package io.nemcon.xa.conformance;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.Lie;
import io.nemcon.xa.testkit.TestBank;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A real database of one kind, handled behind its adapter's back: what a DBA, a crash or a broken network would do to
 * it. Several tests, one after the other, use the same one; each begins with {@link #empty}.
 */
public interface ConformanceDatabase {

    /** For reasons why a test was skipped. */
    String label();

    Set<Trait> traits();

    /**
     * Makes the test's database empty, and makes it if there is none. Nothing stays prepared, foreign branches
     * included.
     */
    void empty() throws SQLException;

    /** Closes an embedded database, so that another process can open it. */
    default void shutDown() {}

    // ---- ways in

    /** The JDBC URL of the test's database. */
    String url();

    /** Where its server listens; only with {@link Trait#SERVER}. */
    int port();

    /** The same database through a proxy on this port of localhost; only with {@link Trait#SERVER}. */
    String url(int proxyPort);

    /** Null if the url says it. */
    default @Nullable String user() {
        return null;
    }

    /** Null if the url says it. */
    default @Nullable String password() {
        return null;
    }

    /** Sets the url, and user and password if there are any. */
    NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url);

    /** Sets how long an answer is waited for, by whatever this database's driver has for it. */
    default NemconDataSourceBuilder limitAnswers(NemconDataSourceBuilder source, Duration limit) {
        return source.answerTimeout(limit);
    }

    /** A short time, in which it still lets somebody in. */
    default Duration shortly() {
        return Duration.ofSeconds(1);
    }

    /** How it takes part. */
    default Mode mode() {
        return Mode.TWO_PHASE;
    }

    /** What else its data source needs in another process: properties, the driver's class among them. */
    default Map<String, String> properties() {
        return Map.of();
    }

    /** The adapter as a data source would choose it. */
    default DatabaseAdapter adapter(AdapterSettings settings) {
        return Objects.requireNonNull(Adapters.forUrl(settings.url()));
    }

    /** The statements that make the accounts of every test. */
    default List<String> accounts() {
        return TestBank.accounts();
    }

    /** Makes what its mode needs, for the tables that there are. */
    default void install() throws SQLException {}

    /** A plain connection of a DBA, in auto-commit mode, apart from any adapter. */
    Connection connect() throws SQLException;

    // ---- prepared branches, by the database's own means

    /** What the database calls this branch: also what its adapter lists it as. */
    String nameOf(BranchId branch);

    /** The names of all that is prepared, whoever prepared it. */
    List<String> prepared() throws SQLException;

    /**
     * As a DBA would, whose word the database takes. Where only the owner's connection may, that one is ended first.
     */
    void commitPrepared(String name) throws SQLException;

    /** See {@link #commitPrepared}. */
    void rollbackPrepared(String name) throws SQLException;

    /**
     * Leaves a branch of another transaction manager prepared, that ran this statement; until {@link #empty} or until
     * it is finished.
     *
     * @return its name
     */
    String prepareForeign(int formatId, byte[] gtrid, byte[] bqual, String statement) throws SQLException;

    // ---- decisions

    /** Whether it can decide a transaction of several databases. */
    default boolean decides() {
        return true;
    }

    /** The table of what it decided. */
    default String decisions() {
        return "nemcon_decision";
    }

    /** What the message contains that decides a transaction, once its session is ready for that. */
    default String decisionText() {
        return "nemcon_decision (gtrid";
    }

    /** How many messages after the one with the text the transaction is committed. */
    default int messagesFromTextToDecision() {
        return 0;
    }

    /** Whether it can tell, and end, a session that holds the row of a transaction. */
    default boolean endsHolders() {
        return true;
    }

    /** Whether a branch that has lost its connection can end that session. */
    default boolean endsOwnLostSessions() {
        return endsHolders();
    }

    /** Writes the row of a transaction as the branch does that decides it. */
    default String stuckDecision(Gtrid gtrid) {
        return "INSERT INTO " + decisions() + " (gtrid, outcome, decided_at) VALUES ('" + gtrid + "', 'C', "
                + System.currentTimeMillis() + ")";
    }

    /** Whether a branch that commits alone leaves a witness even if its data source does not ask for one. */
    default boolean alwaysLeavesWitness() {
        return false;
    }

    // ---- trouble

    /** The server's side of a connection, for {@link #kill}. */
    String backendOf(Connection connection) throws SQLException;

    /** Ends the server's side of a connection, and waits until it is gone. */
    void kill(String backend) throws SQLException;

    /**
     * Kills the server as SIGKILL does, and returns when it answers again, with its data, on the same port. Without
     * {@link Trait#SERVER}: whatever loses what was not forced to disk.
     */
    void crash() throws Exception;

    /** What the adapter's message contains with this command; only with {@link Trait#SERVER}. */
    String wireText(StruckCommand moment);

    /**
     * How many messages after the one with the text the command is carried out: 1 where it is parsed in a message
     * apart.
     */
    default int messagesFromTextToDeed(StruckCommand moment) {
        return 0;
    }

    /** What its adapter's pool would get its connections from, over a driver that lies. */
    DataSource lying(AdapterSettings settings, Lie lie);

    /** What the command that a {@link Lie} is told about contains. */
    default String commandText(StruckCommand moment) {
        return wireText(moment);
    }

    /** Errors that this driver alone knows: the server's own words, codes of XA. */
    default List<Exception> itsOwnErrors() {
        return List.of();
    }

    // ---- its SQL

    /** A query that runs for minutes, and ends with an error once it is cancelled; empty if none can be. */
    String endlessQuery();

    /** How the SQLState of a statement begins that was stopped. */
    default String stateOfCancelled() {
        return "57014";
    }

    /** Whether some connection runs {@link #endlessQuery} at this moment. */
    boolean runsEndlessQuery() throws SQLException;

    /**
     * Statements that it runs in a transaction which it then refuses to prepare. May need the table {@code account}.
     */
    List<String> unpreparable();

    /** Statements that its adapter refuses inside a transaction, for they would commit what was done before. */
    List<String> committing();
}
