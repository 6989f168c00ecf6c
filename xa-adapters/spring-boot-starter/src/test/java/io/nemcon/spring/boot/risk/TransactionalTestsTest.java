package io.nemcon.spring.boot.risk;

import static io.nemcon.spring.boot.risk.OrdersApplication.risks;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.library.Locks;
import com.example.orders.Items;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.context.transaction.BeforeTransaction;
import org.springframework.transaction.annotation.Transactional;

/** The transaction that Spring puts around a test does not exist in production. */
@SpringJUnitConfig
@DirtiesContext
@TestPropertySource(properties = {"nemcon.in-memory=true", "spring.datasource.url=jdbc:h2:mem:transactional-tests"})
class TransactionalTestsTest {
    @Autowired
    private ApplicationContext context;

    @Autowired
    private Items items;

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage(basePackageClasses = Items.class)
    @ImportAutoConfiguration({
        NemconAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        TransactionAutoConfiguration.class
    })
    @Import({Items.class, Locks.class})
    static class Application {}

    @BeforeTransaction
    void createTables() {
        OrdersApplication.items(context);
    }

    @Test
    @Transactional
    void aWriteIsIndependentOnlyOfATransactionalMethodOfTheApplication() {
        items.audit(1);
        assertThat(risks(context)).isEmpty();

        items.saveAndThen(2, () -> items.audit(3));
        assertThat(risks(context)).extracting(Risk::kind).containsExactly(RiskKind.INDEPENDENT_WRITE);
    }
}
