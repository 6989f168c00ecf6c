package com.example.shop;

import java.sql.SQLException;
import java.util.NoSuchElementException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ShopController {
    private final Shop shop;

    ShopController(Shop shop) {
        this.shop = shop;
    }

    @PostMapping(path = "/orders", produces = "text/plain")
    String order(@RequestParam String customer, @RequestParam String item, @RequestParam int pieces)
            throws SQLException {
        shop.order(customer, item, pieces);
        return "ordered\n";
    }

    @GetMapping(path = "/state", produces = "text/plain")
    String state() {
        return shop.state() + "\n";
    }

    @ExceptionHandler({DataIntegrityViolationException.class, NoSuchElementException.class})
    @ResponseStatus(HttpStatus.CONFLICT)
    String notAvailable() {
        return "not available\n";
    }
}
