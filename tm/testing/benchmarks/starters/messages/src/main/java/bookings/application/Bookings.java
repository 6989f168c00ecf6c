package bookings.application;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.support.JmsHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Receives a booking, updates its account and sends a confirmation, in one transaction. */
@Service
public class Bookings {

    private final JdbcTemplate database;
    private final JmsTemplate broker;

    Bookings(JdbcTemplate database, JmsTemplate broker) {
        this.database = database;
        this.broker = broker;
    }

    @Transactional
    @JmsListener(id = "bookings", destination = "${spring.application.name}.in")
    public void book(
            int account, @Header("failsOnce") boolean failsOnce, @Header(JmsHeaders.REDELIVERED) boolean redelivered) {
        database.update("UPDATE account SET balance = balance + 1 WHERE id = ?", account);
        broker.convertAndSend(String.valueOf(account));
        if (failsOnce && !redelivered) {
            throw new IllegalStateException("this attempt fails on purpose");
        }
    }
}
