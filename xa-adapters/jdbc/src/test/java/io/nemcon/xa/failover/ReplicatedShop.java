package io.nemcon.xa.failover;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/**
 * An application with an embedded ledger. It has one database for each mode on the server under test, and an H2
 * database as the second resource of each transaction.
 */
final class ReplicatedShop implements AutoCloseable {

    static final String USER = "app";
    static final String PASSWORD = "s3cret";

    private final Nemcon nemcon;
    private final NemconDataSource h2Source;
    private final Map<Mode, NemconDataSource> sources = new EnumMap<>(Mode.class);

    /** @param urls returns the URL of a database by its name */
    ReplicatedShop(Path folder, String prefix, Set<Mode> modes, UnaryOperator<String> urls) throws SQLException {
        nemcon = Nemcon.open(NemconConfig.embedded(folder.resolve(prefix)).decidedBy(DecidedBy.AUTO));
        h2Source = NemconDataSource.builder(nemcon, "partner")
                .url("jdbc:h2:" + folder.resolve(prefix + "-partner"))
                .examine(false)
                .build();
        execute(h2Source, "create table if not exists transfer (id int primary key)");
        for (Mode mode : modes) {
            sources.put(
                    mode,
                    NemconDataSource.builder(nemcon, mode.name())
                            .url(urls.apply(databaseOf(prefix, mode)))
                            .user(USER)
                            .password(PASSWORD)
                            .mode(mode)
                            .maximumPoolSize(2)
                            .build());
        }
    }

    static String databaseOf(String prefix, Mode mode) {
        return prefix + "_" + mode.name().toLowerCase(Locale.ROOT);
    }

    NemconDataSource source(Mode mode) {
        return sources.get(mode);
    }

    /** Inserts a row into the database of this mode and into H2, in one transaction. */
    void transfer(Mode mode, int id) throws Exception {
        nemcon.userTransaction().begin();
        try {
            execute(source(mode), "insert into transfer values (" + id + ")");
            execute(h2Source, "insert into transfer values (" + (id * 10 + mode.ordinal()) + ")");
        } catch (SQLException e) {
            nemcon.userTransaction().rollback();
            throw e;
        }
        nemcon.userTransaction().commit();
    }

    /** Inserts a row in a transaction that uses no other database. */
    void insertAlone(Mode mode, int id) throws Exception {
        nemcon.userTransaction().begin();
        execute(source(mode), "insert into transfer values (" + id + ")");
        nemcon.userTransaction().commit();
    }

    int countPreparedBranchesInH2() throws SQLException {
        return PlainSql.number(h2Source, "select count(*) from information_schema.in_doubt");
    }

    int countTransfersInH2() throws SQLException {
        return PlainSql.number(h2Source, "select count(*) from transfer");
    }

    /** Whether the ledger knows a step of the commit counter in each database. */
    boolean areAllCounted() throws Exception {
        return haveAllCounted(1);
    }

    boolean haveAllCounted(long steps) throws Exception {
        for (NemconDataSource source : sources.values()) {
            Answer known = nemcon.agentPort()
                    .query(new DeciderQuery.Counters(source.name()))
                    .get();
            if (((Answer.PrimaryAnswer.Counters) known).all().stream().noneMatch(one -> one.steps() >= steps)) {
                return false;
            }
        }
        return true;
    }

    boolean hasIncident(IncidentKind kind) throws Exception {
        return ((Answer.Incidents)
                        nemcon.agentPort().query(Query.Incidents.open()).get())
                .incidents().stream().anyMatch(incident -> incident.kind() == kind);
    }

    private static void execute(DataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() {
        sources.values().forEach(NemconDataSource::close);
        h2Source.close();
        nemcon.close();
    }
}
