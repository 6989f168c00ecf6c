package com.example.payment;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.EmptyResultDataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Charges the customer's account, in the transaction of the caller. */
@SpringBootApplication
@RestController
public class PaymentService {
    private final JdbcTemplate database;

    PaymentService(JdbcTemplate database) {
        this.database = database;
    }

    public static void main(String[] args) {
        new SpringApplicationBuilder(PaymentService.class).profiles("payment").run(args);
    }

    @PostMapping("/charge")
    @Transactional
    public void charge(@RequestParam String customer, @RequestParam int amount) {
        database.queryForObject(
                "UPDATE account SET balance = balance - ? WHERE customer = ? RETURNING balance",
                Integer.class,
                amount,
                customer);
    }

    @GetMapping("/state")
    public String state() {
        Integer number = database.queryForObject("SELECT balance FROM account WHERE customer = 'c-7'", Integer.class);
        return "balance: " + number + "\n";
    }

    /** The balance is too low, or the customer has no account. */
    @ExceptionHandler({DataIntegrityViolationException.class, EmptyResultDataAccessException.class})
    @ResponseStatus(HttpStatus.CONFLICT)
    public String refused() {
        return "refused by payment";
    }
}
