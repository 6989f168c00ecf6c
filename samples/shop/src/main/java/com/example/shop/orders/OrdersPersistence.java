package com.example.shop.orders;

import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.jpa.EntityManagerFactoryBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;

/** The persistence unit of the database orders. It needs no transaction manager of its own. */
@Configuration
@EnableJpaRepositories(entityManagerFactoryRef = "ordersUnit")
class OrdersPersistence {
    @Bean
    @Primary
    LocalContainerEntityManagerFactoryBean ordersUnit(
            EntityManagerFactoryBuilder builder, @Qualifier("orders") DataSource database) {
        return builder.dataSource(database)
                .packages(OrdersPersistence.class)
                .persistenceUnit("orders")
                .properties(Map.of("hibernate.hbm2ddl.auto", "validate"))
                .build();
    }
}
