package com.example.shop;

import io.nemcon.agent.outbox.OutboxTarget;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class ShopApplication {
    private static final Logger LOG = LoggerFactory.getLogger(ShopApplication.class);

    public static void main(String[] args) {
        SpringApplication.run(ShopApplication.class, args);
    }

    /** Receives the outbox's messages after their transactions have committed. A real shop would send a mail here. */
    @Bean
    OutboxTarget confirmations() {
        return message -> LOG.info("Confirmation for {}: {}", message.key(), message.text());
    }
}
