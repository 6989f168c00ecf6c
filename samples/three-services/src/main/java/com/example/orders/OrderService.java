package com.example.orders;

import io.nemcon.spring.boot.lock.TransactionLock;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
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
    private static final int PIECES_PER_CUSTOMER_MAX = 8;

    private final JdbcTemplate database;
    private final RestClient stock;
    private final RestClient payment;

    OrderService(JdbcTemplate database, RestClient.Builder clients) {
        this.database = database;
        this.stock = clients.clone().baseUrl("http://stock").build();
        this.payment = clients.clone().baseUrl("http://payment").build();
    }

    public static void main(String[] args) {
        new SpringApplicationBuilder(OrderService.class).profiles("orders").run(args);
    }

    /** Without the lock, two concurrent orders of one customer could both pass the check of the limit. */
    @PostMapping("/orders")
    @Transactional
    @TransactionLock("'customer:' + #customer")
    public ResponseEntity<String> order(@RequestParam String customer, @RequestParam int pieces) {
        int bought = database.queryForObject(
                "SELECT coalesce(sum(pieces), 0) FROM purchase WHERE customer = ?", Integer.class, customer);
        if (pieces > PIECES_PER_CUSTOMER_MAX - bought) {
            return ResponseEntity.status(HttpStatus.CONFLICT).body("refused by orders\n");
        }
        database.update("INSERT INTO purchase (customer, pieces) VALUES (?, ?)", customer, pieces);
        stock.post().uri("/take?pieces={pieces}", pieces).retrieve().toBodilessEntity();
        payment.post()
                .uri("/charge?customer={customer}&amount={amount}", customer, pieces * PRICE)
                .retrieve()
                .toBodilessEntity();
        return ResponseEntity.ok("ordered\n");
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
