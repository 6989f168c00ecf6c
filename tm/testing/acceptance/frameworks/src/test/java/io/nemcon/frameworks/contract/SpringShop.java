package io.nemcon.frameworks.contract;

import io.nemcon.spring.EnableNemcon;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

/** Spring without Boot, with a persistence unit that knows nothing of JTA. */
@Configuration(proxyBeanMethods = false)
@EnableNemcon
class SpringShop implements Integration {

    private final BeanFactory beans;

    @PersistenceContext
    private EntityManager entities;

    SpringShop(BeanFactory beans) {
        this.beans = beans;
    }

    @Bean
    static LocalContainerEntityManagerFactoryBean entityManagerFactory(@Qualifier("orders") DataSource orders) {
        LocalContainerEntityManagerFactoryBean unit = new LocalContainerEntityManagerFactoryBean();
        unit.setDataSource(orders);
        unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        unit.setManagedTypes(PersistenceManagedTypes.of(Entry.class.getName()));
        unit.setPersistenceXmlLocation("classpath*:META-INF/none.xml");
        return unit;
    }

    /** Runs the work in a transaction of this manager. */
    static void inNewTransaction(PlatformTransactionManager manager, int timeoutSeconds, Work work) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        template.setTimeout(timeoutSeconds);
        template.executeWithoutResult(ThrowingConsumer.of(_ -> work.run()));
    }

    @Override
    public void inNewTransaction(int timeoutSeconds, Work work) {
        inNewTransaction(beans.getBean(PlatformTransactionManager.class), timeoutSeconds, work);
    }

    @Override
    public void order(int id) {
        entities.persist(Entry.of(id));
    }

    @Override
    public DataSource stock() {
        return beans.getBean("stock", DataSource.class);
    }

    public static void main(String[] arguments) throws Exception {
        try (var context = new AnnotationConfigApplicationContext(SpringShop.class)) {
            context.getBean(Integration.class).serve();
        }
    }
}
