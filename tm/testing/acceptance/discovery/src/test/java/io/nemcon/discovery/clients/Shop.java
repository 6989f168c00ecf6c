package io.nemcon.discovery.clients;

import java.util.List;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

/** An application that knows nothing of Nemcon. Its arguments choose the registry. */
@EnableAutoConfiguration
@RestController
public class Shop {
    private final Environment environment;

    Shop(Environment environment) {
        this.environment = environment;
    }

    public static void main(String[] arguments) {
        start(List.of(arguments));
    }

    static ConfigurableApplicationContext start(List<String> arguments) {
        return new SpringApplicationBuilder(Shop.class)
                .properties(
                        "spring.cloud.inetutils.ignored-interfaces=.*", // or it looks up the names of their addresses
                        "spring.cloud.loadbalancer.cache.enabled=false",
                        "server.address=127.0.0.1",
                        "spring.main.banner-mode=off",
                        "logging.level.root=WARN")
                .run(arguments.toArray(String[]::new));
    }

    @GetMapping("/warehouse")
    String warehouse() {
        return environment.getRequiredProperty("warehouse");
    }

    /** Not a {@code RestClient.Builder}, which Spring Cloud 2025.1 would also use for its requests to Eureka. */
    @Bean
    @LoadBalanced
    RestTemplate calls() {
        return new RestTemplate();
    }
}
