package io.nemcon.xa.conformance;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.postgresql.undo.PostgresUndoSchema;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.Lie;
import io.nemcon.xa.testkit.StandIn;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;

/** The same server with a database in undo mode. All tables that a test makes are guarded at once. */
class PostgresUndoConformance implements ConformanceDatabase {

    private static final String NAME = "conformance_of_undo";

    private static boolean installed;

    @Override
    public String label() {
        return "PostgreSQL in undo mode";
    }

    @Override
    public Mode mode() {
        return Mode.UNDO;
    }

    @Override
    public Set<Trait> traits() {
        // SERIALIZABLE can't take part
        return EnumSet.complementOf(EnumSet.of(Trait.SERIALIZABLE_CONFLICTS, Trait.COMMITS_LATE));
    }

    @Override
    public void empty() throws SQLException {
        if (installed) {
            for (String name : prepared()) {
                rollbackPrepared(name);
            }
            TestPostgres.empty(NAME);
            return;
        }
        TestPostgres.empty(NAME);
        try (Connection owner = DriverManager.getConnection(adminUrl()); // only a superuser gets event triggers
                Statement statement = owner.createStatement()) {
            List<Step> steps = new PostgresUndoSchema()
                    .install(owner, new Choice(List.of(), Capture.UNDO, List.of(TestPostgres.OWNER)))
                    .steps();
            owner.setAutoCommit(false);
            for (Step step : steps) {
                statement.execute(step.sql());
            }
            owner.commit();
        }
        installed = true;
    }

    @Override
    public String url() {
        return url(port());
    }

    /** The administrator's own way in. */
    private static String adminUrl() {
        return TestPostgres.adminUrl(NAME, TestPostgres.port());
    }

    @Override
    public int port() {
        return TestPostgres.port();
    }

    @Override
    public String url(int proxyPort) {
        return TestPostgres.ownerUrl(NAME, proxyPort);
    }

    @Override
    public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
        return source.url(url).mode(Mode.UNDO);
    }

    @Override
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(TestPostgres.asOwner(adminUrl()));
    }

    @Override
    public String nameOf(BranchId branch) {
        return branch.toString();
    }

    @Override
    public String decisions() {
        return "nemcon_tx.nemcon_decision";
    }

    @Override
    public List<String> prepared() throws SQLException {
        List<String> names = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select encode(gtrid, 'hex') || '-' || encode(bqual, 'hex')"
                        + " from nemcon.undecided_branches() order by 1")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    private static String parts(String name) {
        return "'\\x" + name.replace("-", "', '\\x") + "'";
    }

    @Override
    public void commitPrepared(String name) throws SQLException {
        String[] parts = name.split("-", 2);
        TestPostgres.execute(
                adminUrl(),
                "select nemcon.mark_committed(array['\\x" + parts[0] + "'::bytea], array['\\x" + parts[1]
                        + "'::bytea])");
    }

    @Override
    public void rollbackPrepared(String name) throws SQLException {
        TestPostgres.execute(
                adminUrl(), "select nemcon.start_undo(" + parts(name) + ")", "select nemcon.undo(" + parts(name) + ")");
    }

    /** Whoever else writes rows there. */
    @Override
    public String prepareForeign(int formatId, byte[] gtrid, byte[] bqual, String statement) throws SQLException {
        String name = HexFormat.of().formatHex(gtrid) + "-" + HexFormat.of().formatHex(bqual);
        TestPostgres.execute(
                adminUrl(),
                "set nemcon.capture = 'on'",
                "begin",
                statement,
                "select nemcon.vote(" + parts(name) + ", false)",
                "commit");
        return name;
    }

    @Override
    public String backendOf(Connection connection) throws SQLException {
        return TestPostgres.sessionOf(connection, port());
    }

    @Override
    public void kill(String backend) throws SQLException {
        TestPostgres.kill(backend);
    }

    @Override
    public void crash() throws SQLException {
        TestPostgres.crash(adminUrl());
    }

    @Override
    public String wireText(StruckCommand moment) {
        return switch (moment) {
            case PREPARE, COMMIT_ONE_PHASE -> "nemcon.vote";
            case COMMIT_PREPARED -> "nemcon.mark_committed";
            case ROLLBACK_PREPARED -> "nemcon.start_undo";
            case ROLLBACK -> "ROLLBACK";
        };
    }

    @Override
    public DataSource lying(AdapterSettings settings, Lie lie) {
        return StandIn.dataSource(() -> StandIn.postgres(settings.url(), lie));
    }

    @Override
    public String endlessQuery() {
        return "select pg_sleep(600)";
    }

    @Override
    public boolean runsEndlessQuery() throws SQLException {
        return TestPostgres.ask(
                        adminUrl(),
                        "select 1 from pg_stat_activity where query like '%pg_sleep(600)' and state = 'active'"
                                + " and pid <> pg_backend_pid() and datname = current_database()")
                != null;
    }

    @Override
    public List<String> unpreparable() {
        return List.of();
    }

    @Override
    public List<String> committing() {
        return List.of();
    }
}
