package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class UnenlistedDataSourcesTest {

    @Test
    void aBeanThatIsLeftUnwatchedIsListedAsNotChecked() {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            DataSource bean = new DriverManagerDataSource();

            assertThat(new UnenlistedDataSources(nemcon).watch(bean, "audit")).isSameAs(bean);
            assertThat(nemcon.risks().list())
                    .filteredOn(risk -> risk.kind() == RiskKind.CONNECTION_OUTSIDE_TRANSACTION)
                    .extracting(Risk::subject, Risk::status)
                    .containsExactly(tuple("audit", Risk.Status.NOT_CHECKED));
        }
    }
}
