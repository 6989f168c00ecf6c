package io.nemcon.boot.queue;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Writes a row and sends a message: both, or neither. */
@Service
class OrderSender {

    static final String QUEUE = "orders";

    private final JdbcTemplate database;
    private final JmsTemplate broker;

    OrderSender(JdbcTemplate database, JmsTemplate broker) {
        this.database = database;
        this.broker = broker;
    }

    @Transactional
    public void order(int number) {
        broker.convertAndSend(QUEUE, String.valueOf(number));
        database.update("INSERT INTO ordered(number) VALUES (?)", number);
    }
}
