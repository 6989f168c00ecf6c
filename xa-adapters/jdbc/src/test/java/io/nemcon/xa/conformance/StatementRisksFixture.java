package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMySql;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;

/** A data source on MySQL or MariaDB, whose client accepts all risks but those of statements. */
abstract class StatementRisksFixture {

    private static final Set<RiskKind> TESTED =
            Set.of(RiskKind.NON_TRANSACTIONAL_TABLE, RiskKind.IMPLICIT_COMMIT, RiskKind.UNCAPTURED_ROUTINE);

    static final String WRITE = "insert into item values (1)";
    static final String WRITE_HISTORY = "insert into history values (1)";

    @Parameter
    DatabaseAndMode combination;

    ConformanceDatabase database;
    Nemcon nemcon;
    TransactionManager transactions;
    NemconDataSource source;

    /** The second resource, without which most of the risks do not matter. */
    NemconDataSource other;

    @BeforeEach
    void createTables(@TempDir Path folder) throws SQLException {
        database = combination.newDatabase(folder);
        database.reset();
        administer("create table item (id int primary key)");
        database.installModeSchema();
    }

    void start(RiskPolicy policy) throws SQLException {
        startWithOneDatabase(policy);
        other = NemconDataSource.builder(nemcon, "other")
                .url("jdbc:h2:mem:" + UUID.randomUUID())
                .examine(false)
                .build();
        PlainSql.execute(other, "create table sale (id int)");
    }

    void startWithOneDatabase(RiskPolicy policy) throws SQLException {
        List<String> others = Arrays.stream(RiskKind.values())
                .filter(kind -> !TESTED.contains(kind))
                .map(RiskKind::id)
                .toList();
        nemcon = Nemcon.open(NemconConfig.inMemory().risks(policy).acceptedRisks(others));
        transactions = nemcon.transactionManager();
        source = combination
                .createLogin(database)
                .configure(NemconDataSource.builder(nemcon, "shop"))
                .onlyResource(combination.mode() == Mode.LOCAL)
                .maximumPoolSize(2)
                .examine(false)
                .build();
    }

    @AfterEach
    void stop() throws Exception {
        if (source != null) {
            if (transactions.getTransaction() != null) {
                transactions.rollback();
            }
            source.close();
            if (other != null) {
                other.close();
            }
            nemcon.close();
        }
        database.reset();
    }

    void assertEachIsRefused(String... statements) throws Exception {
        for (String sql : statements) {
            transactions.begin();
            assertThatThrownBy(() -> execute(sql), sql).as(sql).hasCauseInstanceOf(RiskRefusedException.class);
            assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
        }
    }

    List<String> notChecked() {
        return nemcon.risks().list().stream()
                .filter(risk -> risk.status() == Risk.Status.NOT_CHECKED)
                .map(Risk::key)
                .toList();
    }

    void administerServer(String sql) throws SQLException {
        if (combination.product() == Product.MYSQL) {
            TestMySql.execute(sql);
        } else {
            administer(sql);
        }
    }

    List<String> risks() {
        return nemcon.risks().list().stream()
                .filter(Risk::needsAttention)
                .map(Risk::key)
                .toList();
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    void administer(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    int rows(String table) throws SQLException {
        try (Connection connection = database.connect();
                ResultSet count = connection.createStatement().executeQuery("select count(*) from " + table)) {
            count.next();
            return count.getInt(1);
        }
    }
}
