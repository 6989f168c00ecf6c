package com.example.shop.stock;

import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.jpa.EntityManagerFactoryBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;

/** The persistence unit of the database stock. It needs no transaction manager of its own. */
@Configuration
@EnableJpaRepositories(entityManagerFactoryRef = "stockUnit")
class StockPersistence {
    @Bean
    LocalContainerEntityManagerFactoryBean stockUnit(
            EntityManagerFactoryBuilder builder, @Qualifier("stock") DataSource database) {
        return builder.dataSource(database)
                .packages(StockPersistence.class)
                .persistenceUnit("stock")
                .properties(Map.of("hibernate.hbm2ddl.auto", "validate"))
                .build();
    }
}
