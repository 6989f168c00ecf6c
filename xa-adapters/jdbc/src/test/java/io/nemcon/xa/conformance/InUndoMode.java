package io.nemcon.xa.conformance;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.Lie;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * A database in undo mode: what has voted is its prepared branch. The undo log is installed for all tables that there
 * are when a data source is opened.
 */
class InUndoMode implements ConformanceDatabase {

    private final ConformanceDatabase database;

    /** The tables after the undo log was installed last; none once the database was emptied. */
    private Set<String> installed = Set.of();

    InUndoMode(ConformanceDatabase database) {
        this.database = database;
    }

    @Override
    public String label() {
        return database.label() + " in undo mode";
    }

    /** The branch's row tells what became of it. */
    @Override
    public Set<Trait> traits() {
        Set<Trait> traits = EnumSet.copyOf(database.traits());
        traits.add(Trait.ENDS_ARE_REMEMBERED);
        traits.addAll(
                Set.of(Trait.WITNESS, Trait.ONE_PHASE_WITNESS, Trait.READ_ONLY_VOTE, Trait.FINISHED_BESIDE_OWNER));
        traits.addAll(Set.of(Trait.PREPARED_OUTLIVES_CONNECTION, Trait.PREPARED_OUTLIVES_CRASH));
        return traits;
    }

    @Override
    public void empty() throws SQLException {
        database.empty();
        installed = Set.of();
    }

    // ---- ways in

    @Override
    public String url() {
        return database.url();
    }

    @Override
    public int port() {
        return database.port();
    }

    @Override
    public String url(int proxyPort) {
        return database.url(proxyPort);
    }

    @Override
    public @Nullable String user() {
        return database.user();
    }

    @Override
    public @Nullable String password() {
        return database.password();
    }

    @Override
    public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
        try {
            if (!tables().equals(installed)) {
                install();
                installed = tables();
            }
        } catch (SQLException e) {
            throw new AssertionError("the undo log was not installed", e);
        }
        return database.connectTo(source, url).property(Mode.PROPERTY, Mode.UNDO.label());
    }

    private Set<String> tables() throws SQLException {
        Set<String> names = new HashSet<>();
        try (Connection connection = connect();
                ResultSet rows = connection.getMetaData().getTables(connection.getCatalog(), null, "%", null)) {
            while (rows.next()) {
                names.add(rows.getString("TABLE_NAME"));
            }
        }
        return names;
    }

    @Override
    public Mode mode() {
        return Mode.UNDO;
    }

    @Override
    public void install() throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            Script script = adapter().undoSchema().install(connection, new Choice(List.of(), Capture.UNDO, List.of()));
            if (!script.refusals().isEmpty()) {
                throw new SQLException(script.refusals().toString());
            }
            statement.setEscapeProcessing(false);
            for (Step step : script.steps()) {
                statement.execute(step.sql());
            }
        }
    }

    @Override
    public NemconDataSourceBuilder limitAnswers(NemconDataSourceBuilder source, Duration limit) {
        return database.limitAnswers(source, limit);
    }

    @Override
    public Connection connect() throws SQLException {
        return database.connect();
    }

    // ---- branches that have voted, as an agent ends them

    private DatabaseAdapter adapter() {
        return Adapters.forUrl(url());
    }

    private AdapterSettings settings() {
        return new AdapterSettings(
                new ResourceName("dba"),
                url(),
                user(),
                password(),
                Map.of(Mode.PROPERTY, Mode.UNDO.label()),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
    }

    /** Asks the agent's port. */
    private interface Question<T> {
        T ask(RecoverableResource resource) throws ResourceUnreachableException;
    }

    private <T> T ask(Question<T> question) throws SQLException {
        try (RecoverableResource resource = adapter().open(settings()).recoverable()) {
            return question.ask(resource);
        } catch (ResourceUnreachableException e) {
            throw new SQLException(e);
        }
    }

    @Override
    public String nameOf(BranchId branch) {
        return branch.toString();
    }

    @Override
    public List<String> prepared() throws SQLException {
        return ask(RecoverableResource::prepared).stream()
                .map(Listed::text)
                .sorted()
                .toList();
    }

    private static Listed listed(String name) {
        return new Listed(BranchId.parse(name), name, 0);
    }

    @Override
    public void commitPrepared(String name) throws SQLException {
        requireDone(ask(resource -> resource.commit(listed(name))));
    }

    @Override
    public void rollbackPrepared(String name) throws SQLException {
        requireDone(ask(resource -> resource.rollback(listed(name))));
    }

    private static void requireDone(String answer) throws SQLException {
        if (!answer.isEmpty()) {
            throw new SQLException(answer);
        }
    }

    @Override
    public String prepareForeign(int formatId, byte[] gtrid, byte[] bqual, String statement) {
        throw new TestAbortedException("no other transaction manager votes in Nemcon's undo log");
    }

    // ---- trouble

    @Override
    public String backendOf(Connection connection) throws SQLException {
        return database.backendOf(connection);
    }

    @Override
    public void kill(String backend) throws SQLException {
        database.kill(backend);
    }

    @Override
    public void crash() throws Exception {
        database.crash();
    }

    /** Where the text of each command is known: see what a subclass says. */
    @Override
    public String wireText(StruckCommand moment) {
        throw new TestAbortedException("the undo log has no text of its own for " + moment);
    }

    @Override
    public int messagesFromTextToDeed(StruckCommand moment) {
        return database.messagesFromTextToDeed(moment);
    }

    @Override
    public DataSource lying(AdapterSettings settings, Lie lie) {
        throw new TestAbortedException("errors are told apart as in the other mode");
    }

    // ---- its SQL

    @Override
    public String endlessQuery() {
        return database.endlessQuery();
    }

    @Override
    public String stateOfCancelled() {
        return database.stateOfCancelled();
    }

    @Override
    public boolean runsEndlessQuery() throws SQLException {
        return database.runsEndlessQuery();
    }

    /** It need not prepare. */
    @Override
    public List<String> unpreparable() {
        return List.of();
    }

    @Override
    public List<String> committing() {
        return database.committing();
    }
}
