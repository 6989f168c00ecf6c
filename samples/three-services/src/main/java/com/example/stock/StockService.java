package com.example.stock;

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

/** Takes pieces from the stock, in the transaction of the caller. */
@SpringBootApplication
@RestController
public class StockService {
    private final JdbcTemplate database;

    StockService(JdbcTemplate database) {
        this.database = database;
    }

    public static void main(String[] args) {
        new SpringApplicationBuilder(StockService.class).profiles("stock").run(args);
    }

    @PostMapping("/take")
    @Transactional
    public void take(@RequestParam int pieces) {
        database.update("UPDATE item SET pieces = pieces - ? WHERE name = 'tea'", pieces);
    }

    @GetMapping("/state")
    public String state() {
        Integer number = database.queryForObject("SELECT pieces FROM item WHERE name = 'tea'", Integer.class);
        return "pieces in stock: " + number + "\n";
    }

    @ExceptionHandler(DataIntegrityViolationException.class)
    @ResponseStatus(HttpStatus.CONFLICT)
    public String refused() {
        return "refused by stock";
    }
}
