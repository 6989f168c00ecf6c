package com.example.billing;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Writes an invoice for each order, and announces it. Nothing in here is about Nemcon. */
@SpringBootApplication
public class BillingApplication {
    private final JdbcTemplate jdbc;
    private final KafkaTemplate<String, String> kafka;

    BillingApplication(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
        this.jdbc = jdbc;
        this.kafka = kafka;
    }

    @KafkaListener(id = "billing", topics = "orders")
    void bill(String order) {
        jdbc.update("INSERT INTO invoice (order_id) VALUES (?)", order);
        kafka.send("invoices", order, "billed " + order);
    }

    public static void main(String[] args) {
        SpringApplication.run(BillingApplication.class, args);
    }
}
