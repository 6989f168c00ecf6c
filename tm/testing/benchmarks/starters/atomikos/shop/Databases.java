package shop;

import com.atomikos.spring.AtomikosDataSourceBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

@Configuration
class Databases {

    @Bean
    @Primary
    @ConfigurationProperties("orders")
    AtomikosDataSourceBean orders() {
        return new AtomikosDataSourceBean();
    }

    @Bean
    @ConfigurationProperties("stock")
    AtomikosDataSourceBean stock() {
        return new AtomikosDataSourceBean();
    }
}
