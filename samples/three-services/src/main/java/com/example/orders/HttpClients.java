package com.example.orders;

import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

@Configuration
class HttpClients {

    /** These clients treat the host of a URL as the name of a service. The configurer adds Boot's request factory. */
    @Bean
    @LoadBalanced
    RestClient.Builder loadBalancedClients(RestClientBuilderConfigurer configurer) {
        return configurer.configure(RestClient.builder());
    }
}
