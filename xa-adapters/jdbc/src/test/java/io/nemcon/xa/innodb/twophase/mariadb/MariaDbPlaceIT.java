package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.NumberedPlace;
import io.nemcon.xa.innodb.tables.MariaDbDecisionTable;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.testkit.TestMariaDb;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A MariaDB database in two-phase mode is told from others, and known again. */
class MariaDbPlaceIT {

    private static final String SHOP = "placed_shop";
    private static final String COPY = "placed_copy";

    @BeforeEach
    void create() throws SQLException {
        TestMariaDb.recreateDatabase(SHOP);
        TestMariaDb.recreateDatabase(COPY);
    }

    private static NumberedPlace place(String database) throws SQLException {
        try (Connection connection = DriverManager.getConnection(TestMariaDb.url(database, TestMariaDb.port()))) {
            return MariaDbPlace.of(connection, new WitnessTable(database));
        }
    }

    @Test
    void databaseIsIdentifiedByLocationUntilItHasCommitMarkerTable() throws SQLException {
        NumberedPlace before = place(SHOP);
        TestMariaDb.createCommitMarkerTable(SHOP);
        NumberedPlace after = place(SHOP);

        assertThat(before.number()).isNull();
        assertThat(before.words()).startsWith("MariaDB database 'placed_shop' of ");
        assertThat(after.number()).isNotNull();
        assertThat(after).isEqualTo(place(SHOP));
        assertThat(after.succeeds(before.words())).isTrue();
        assertThat(before.succeeds(after.words())).as("the table was dropped").isTrue();
    }

    /** In MariaDB that table is beside the one of witnesses. */
    @Test
    void databaseWithOnlyDecisionTableAlsoGetsStableId() throws SQLException {
        TestMariaDb.execute(
                TestMariaDb.url(SHOP, TestMariaDb.port()),
                new MariaDbDecisionTable(SHOP).createTableSql().get(0));

        NumberedPlace first = place(SHOP);

        assertThat(first.number()).isNotNull();
        assertThat(place(SHOP)).isEqualTo(first);
    }

    @Test
    void otherDatabaseMatchesIdentityOnlyIfCommitMarkerRowsWereCopied() throws SQLException {
        TestMariaDb.createCommitMarkerTable(SHOP);
        NumberedPlace shop = place(SHOP);
        assertThat(place(COPY).succeeds(shop.words())).isFalse();

        TestMariaDb.createCommitMarkerTable(COPY);
        assertThat(place(COPY).succeeds(shop.words())).isFalse();

        TestMariaDb.execute(
                TestMariaDb.url(COPY, TestMariaDb.port()),
                "replace into nemcon_witness select * from " + SHOP + ".nemcon_witness");
        assertThat(place(COPY).succeeds(shop.words())).as("it was moved").isTrue();
    }

    /** A standalone agent may have fewer rights than the application. */
    @Test
    void readOnlyUserReadsDatabaseIdButCannotAssignIt() throws SQLException {
        String url = TestMariaDb.url(SHOP, TestMariaDb.port());
        TestMariaDb.createCommitMarkerTable(SHOP);
        TestMariaDb.execute(
                url, "create or replace user reader", "grant select on " + SHOP + ".nemcon_witness to reader");
        try (Connection reader = DriverManager.getConnection(url.replace("user=root", "user=reader"))) {
            assertThat(MariaDbPlace.of(reader, new WitnessTable(SHOP)).number()).isNull();
            NumberedPlace numbered = place(SHOP);
            assertThat(MariaDbPlace.of(reader, new WitnessTable(SHOP))).isEqualTo(numbered);
        }
    }

    @Test
    void identityRecordedInUndoModeMatchesSameDatabaseOnSameServer() {
        NumberedPlace shop = new NumberedPlace("MariaDB database 'shop' of db1:3306/12ab34cd", 5L);

        assertThat(shop.succeeds("MariaDB database 'shop', undo log 0f3e of db1:3306/12ab34cd"))
                .isTrue();
        assertThat(shop.succeeds("MariaDB database 'shop', undo log 0f3e of db2:3306/12ab34ce"))
                .isFalse();
    }
}
