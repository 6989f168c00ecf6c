package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestMariaDb;
import org.junit.jupiter.api.Test;

/** The catalog of a server that ignores the case of names and has no privileges, as embedded ones for tests do. */
class MariaDbCatalogOptionsIT {

    @Test
    void aTableIsFoundAndAcceptedUnderItsStoredName() throws Exception {
        NemconConfig config =
                NemconConfig.inMemory().risks(RiskPolicy.REFUSE).acceptedRisks("non-transactional-table:shop:history");
        try (InnoDbServer server = InnoDbServer.startMariaDb("--lower-case-table-names=1", "--skip-grant-tables");
                Nemcon nemcon = Nemcon.open(config)) {
            TestMariaDb.execute(
                    server.url(""), "create database shop", "create table shop.history (id int) engine=MyISAM");
            try (NemconDataSource shop = NemconDataSource.builder(nemcon, "shop")
                    .url(server.url("shop"))
                    .examine(false)
                    .build()) {
                nemcon.userTransaction().begin();
                nemcon.userTransaction().lock("history");
                PlainSql.execute(shop, "insert into SHOP.HISTORY values (1)");
                nemcon.userTransaction().commit();

                assertThat(nemcon.risks().list())
                        .filteredOn(risk -> risk.kind() == RiskKind.NON_TRANSACTIONAL_TABLE)
                        .extracting(Risk::key)
                        .containsExactly("non-transactional-table:shop:history");
            }
        }
    }
}
