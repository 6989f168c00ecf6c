package com.example.orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/** Begins the transaction, and calls the other two services in it. */
@SpringBootApplication
@RestController
public class OrderService {
    private static final int PRICE = 5;

    private final JdbcTemplate database;
    private final RestClient stock;
    private final RestClient payment;

    /** The clients have to come from Spring Boot's builder, because that one adds the transaction to their calls. */
    OrderService(
            JdbcTemplate database,
            RestClient.Builder clients,
            @Value("${stock.address}") String stockAddress,
            @Value("${payment.address}") String paymentAddress) {
        this.database = database;
        this.stock = clients.clone().baseUrl("http://" + stockAddress).build();
        this.payment = clients.clone().baseUrl("http://" + paymentAddress).build();
    }

    public static void main(String[] args) {
        new SpringApplicationBuilder(OrderService.class).profiles("orders").run(args);
    }

    @PostMapping("/orders")
    @Transactional
    public String order(@RequestParam int pieces) {
        database.update("INSERT INTO purchase (pieces) VALUES (?)", pieces);
        stock.post().uri("/take?pieces={pieces}", pieces).retrieve().toBodilessEntity();
        payment.post().uri("/charge?amount={amount}", pieces * PRICE).retrieve().toBodilessEntity();
        return "ordered\n";
    }

    @GetMapping("/state")
    public String state() {
        return "purchases: " + database.queryForObject("SELECT count(*) FROM purchase", Integer.class) + "\n";
    }

    @ExceptionHandler(HttpClientErrorException.Conflict.class)
    @ResponseStatus(HttpStatus.CONFLICT)
    public String refused(HttpClientErrorException answer) {
        return answer.getResponseBodyAsString() + "\n";
    }
}
