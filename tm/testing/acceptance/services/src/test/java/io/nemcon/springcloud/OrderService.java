package io.nemcon.springcloud;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Calls services by name, with each kind of client that Spring Cloud balances. */
@EnableAutoConfiguration
@EnableFeignClients(clients = OrderService.FeignStock.class)
@LoadBalancerClient(name = "hinted", configuration = HintedLoadBalancer.class)
class OrderService {

    @FeignClient("stock")
    interface FeignStock {

        @PostMapping("/reserve")
        String reserve(@RequestParam("purchase") String purchase);
    }

    @Bean
    @LoadBalanced
    RestClient.Builder restClients() {
        return RestClient.builder();
    }

    @Bean
    @LoadBalanced
    RestTemplate restTemplate() {
        return new RestTemplate();
    }

    @Bean
    @LoadBalanced
    WebClient.Builder webClients() {
        return WebClient.builder();
    }
}
