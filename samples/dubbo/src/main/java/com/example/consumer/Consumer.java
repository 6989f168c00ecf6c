package com.example.consumer;

import com.example.LocalDubbo;
import com.example.Savings;
import java.io.IOException;
import org.apache.dubbo.config.annotation.DubboReference;
import org.apache.dubbo.config.spring.context.annotation.EnableDubbo;
import org.apache.dubbo.rpc.RpcException;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Moves money from the checking account in its own database to the savings account of a provider. */
@SpringBootApplication
@EnableDubbo
@RestController
public class Consumer {
    private final JdbcTemplate database;

    @DubboReference
    private Savings savings;

    Consumer(JdbcTemplate database) {
        this.database = database;
    }

    public static void main(String[] args) throws IOException {
        LocalDubbo.configure();
        new SpringApplicationBuilder(Consumer.class).profiles("consumer").run(args);
    }

    @PostMapping("/transfers")
    @Transactional
    public String transfer(@RequestParam int amount) {
        database.update("INSERT INTO transfer (amount) VALUES (?)", amount);
        int provider = savings.deposit(amount);
        database.update("UPDATE account SET balance = balance - ?", amount); // fails if the balance is too low
        return "transferred through the provider on port " + provider + "\n";
    }

    @GetMapping("/state")
    @Transactional
    public String state() {
        Integer checking = database.queryForObject("SELECT balance FROM account", Integer.class);
        return "checking: " + checking + ", savings: " + savings.balance() + "\n";
    }

    @ExceptionHandler(DataIntegrityViolationException.class)
    @ResponseStatus(HttpStatus.CONFLICT)
    public String refused() {
        return "rolled back: the checking account does not allow this amount\n";
    }

    @ExceptionHandler(RpcException.class)
    @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
    public String callFailed(RpcException cause) {
        return "rolled back: " + cause.getMessage() + "\n";
    }
}
