package io.nemcon.boot.queue;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.stereotype.Component;

/** Takes a message and writes a row in one transaction: what fails is delivered again, and what is done is not. */
@Component
class OrderReceiver {

    static final String QUEUE = "shipping";

    private final JdbcTemplate database;

    OrderReceiver(JdbcTemplate database) {
        this.database = database;
    }

    @JmsListener(destination = QUEUE)
    public void ship(String number) {
        int tries = database.update("INSERT INTO tried(number) VALUES (?)", Integer.parseInt(number));
        if (Attempts.next() == 1) {
            throw new IllegalStateException("the first attempt fails after " + tries + " row was written");
        }
    }
}
