package io.nemcon.spring.boot.risk;

import com.example.library.Locks;
import com.example.orders.Items;
import com.example.orders.Requests;
import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.util.List;
import java.util.UUID;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.servlet.error.DefaultErrorAttributes;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/** The application in {@code com.example.orders}, with a library beside it. */
final class OrdersApplication {
    @Configuration(proxyBeanMethods = false)
    @EnableWebMvc
    static class Web {}

    private OrdersApplication() {}

    static WebApplicationContextRunner with(String... properties) {
        return new WebApplicationContextRunner()
                .withInitializer(context -> AutoConfigurationPackages.register(
                        (BeanDefinitionRegistry) context.getBeanFactory(), Items.class.getPackageName()))
                .withConfiguration(AutoConfigurations.of(
                        NemconAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .withUserConfiguration(
                        Web.class,
                        DefaultErrorAttributes.class,
                        Items.class,
                        Locks.class,
                        Requests.class,
                        Requests.Advice.class)
                .withPropertyValues("nemcon.in-memory=true", "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID())
                .withPropertyValues(properties);
    }

    /** Creates the tables. */
    static Items items(ApplicationContext context) {
        context.getBean(JdbcTemplate.class).execute("CREATE TABLE IF NOT EXISTS item(id INT CHECK (id > 0))");
        context.getBean(JdbcTemplate.class).execute("CREATE TABLE IF NOT EXISTS locks(id INT)");
        context.getBean(JdbcTemplate.class).execute("CREATE TABLE IF NOT EXISTS job(state VARCHAR(10))");
        return context.getBean(Items.class);
    }

    static List<Integer> rows(ApplicationContext context) {
        return context.getBean(JdbcTemplate.class).queryForList("SELECT id FROM item ORDER BY id", Integer.class);
    }

    static List<Risk> risks(ApplicationContext context) {
        return context.getBean(Nemcon.class).risks().list();
    }
}
