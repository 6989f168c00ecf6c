package shop;

import javax.sql.DataSource;
import org.postgresql.xa.PGXADataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.XADataSourceWrapper;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

@Configuration
class Databases {

    @Bean
    @Primary
    DataSource orders(XADataSourceWrapper wrapper, @Value("${orders.url}") String url) throws Exception {
        return open(wrapper, url);
    }

    @Bean
    DataSource stock(XADataSourceWrapper wrapper, @Value("${stock.url}") String url) throws Exception {
        return open(wrapper, url);
    }

    private static DataSource open(XADataSourceWrapper wrapper, String url) throws Exception {
        PGXADataSource database = new PGXADataSource();
        database.setUrl(url);
        return wrapper.wrapDataSource(database);
    }
}
