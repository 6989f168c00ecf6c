package io.nemcon.seata.service;

import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.context.annotation.Bean;

/** The application of one service. Its profile selects the system. */
@SpringBootApplication
public class BankService {

    public static void main(String[] arguments) {
        SpringApplication.run(BankService.class, arguments);
    }

    /** The default of five connections to a service would limit the throughput, and a retry could credit twice. */
    @Bean
    ClientHttpRequestFactoryBuilder<?> httpClients(@Value("${bank.connections}") int connections) {
        return ClientHttpRequestFactoryBuilder.httpComponents()
                .withConnectionManagerCustomizer(
                        pool -> pool.setMaxConnPerRoute(connections).setMaxConnTotal(connections))
                .withHttpClientCustomizer(HttpClientBuilder::disableAutomaticRetries);
    }
}
